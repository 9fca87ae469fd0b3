// The emoji of the picker, by group. Each entry is an emoji and its English and Chinese names;
// the first name of each language is its label.

export const GROUPS = {
    faces: `
🙂 slight smile 微笑;😊 smile,blush,happy 开心,笑;😀 grin,happy 笑脸;😃 big smile 大笑
😄 laugh,happy 哈哈,笑;😁 beaming,grin 露齿笑;😅 sweat smile,phew 苦笑,汗;😂 tears of joy,lol 笑哭
🤣 rolling with laughter,rofl 笑翻;😉 wink 眨眼;😇 angel,halo 天使;🥰 in love 喜爱
😍 heart eyes,love 花痴,爱;🤩 star-struck,wow 崇拜;😘 kiss 飞吻,亲亲;😋 yum,tasty 好吃
😜 playful,tongue 调皮;🤗 hug 抱抱,拥抱;🤭 giggle,oops 偷笑;🤫 quiet,secret 嘘,安静
🤔 thinking,hmm 思考,想;🤐 zipped mouth 闭嘴;😐 neutral 冷漠;😶 speechless 无语
😏 smirk 得意;🙄 eye roll 白眼;😬 grimace,awkward 尴尬;🙃 upside down 倒脸
😌 relieved 放心,松口气;😔 pensive,sorry,sad 失落,抱歉;😴 sleeping,tired 睡觉,困;😷 mask 口罩
🤒 ill,sick,fever 生病,发烧;🥵 hot 热;🥶 cold 冷;🤯 mind blown 震惊;🥳 party,celebrate 庆祝,派对
😎 cool,sunglasses 酷;🤓 nerd 书呆子;🧐 inspect,monocle 审视;😕 confused 困惑;😟 worried 担心
🙁 frown,sad 不开心;😮 surprised,wow 惊讶;😳 flushed 脸红;🥺 pleading,please 恳求,拜托
😢 cry,sad,tear 哭,难过;😭 sob,cry 大哭;😱 scream,fear 惊恐;😞 disappointed,sorry 失望,对不起
😓 cold sweat 冷汗;😩 weary,tired 累;😤 huff 哼;😠 angry 生气;😡 furious,angry 愤怒
🤖 robot,bot 机器人;👻 ghost 幽灵;🙈 see no evil,monkey 捂眼,猴子`,
    people: `
👍 thumbs up,like,yes,ok,+1 赞,好;👎 thumbs down,no,-1 踩,不好;👌 OK hand 好的,没问题
🙏 thanks,thank you,please,pray 谢谢,感谢,拜托;👋 wave,hello,hi,bye 挥手,你好,再见
👏 clap,applause 鼓掌;🙌 hooray,raised hands 欢呼;🤝 handshake,deal 握手,合作
💪 strong,muscle 加油,肌肉;✌️ victory,peace 胜利,耶;🤞 fingers crossed,luck 好运
✋ raised hand,stop 举手,停;👊 fist bump 拳头;👉 point right 指右;👈 point left 指左
👆 point up 指上;👇 point down 指下;✍️ writing,sign 写字,签名;👀 eyes,look 看,眼睛
🙋 question,raising hand 提问;🙇 bow,sorry,apology 鞠躬,道歉;🤷 shrug 耸肩,不知道
🤦 facepalm 捂脸;💁 help desk 服务台,客服;🧑‍💻 developer,computer 程序员;🏃 running,hurry 跑步
👶 baby 宝宝;👪 family 家庭`,
    nature: `
☀️ sun 太阳,晴;🌙 moon,night 月亮,晚安;⭐ star 星星;🌟 glowing star 闪亮的星;✨ sparkles 闪光
⚡ lightning,fast 闪电,快;🔥 fire,hot 火;🌈 rainbow 彩虹;☁️ cloud 云;☔ rain,umbrella 雨,伞
❄️ snow 雪;💧 drop,water 水滴;🌍 globe,world,earth 地球,世界;🌹 rose,flower 玫瑰,花
🌸 blossom,flower 樱花;💐 bouquet,flowers 花束;🍀 clover,luck 四叶草,幸运;🌱 seedling,plant 幼苗
🐶 dog 狗;🐱 cat 猫;🐼 panda 熊猫;🐛 bug 虫子;☕ coffee 咖啡;🍵 tea 茶;🍺 beer 啤酒
🥂 cheers,toast 干杯;🍎 apple 苹果;🍕 pizza 披萨;🍔 burger 汉堡;🍜 noodles 面条
🎂 birthday cake 生日蛋糕;🍫 chocolate 巧克力`,
    objects: `
🎉 party popper,congratulations,tada 恭喜,庆祝;🎁 gift,present 礼物;🎈 balloon 气球
🧧 red envelope 红包;🎄 Christmas tree 圣诞树;🏆 trophy,winner 奖杯;🥇 gold medal 金牌
🎯 target 目标;🎫 ticket,coupon 票,优惠券;🎮 game 游戏;⚽ football,soccer 足球;🎵 music 音乐
📦 package,parcel,order,box 包裹,快递,订单;🚚 truck,delivery,shipping 货车,配送,物流
🛒 cart,shopping 购物车;🛍️ shopping bags 购物袋;🏷️ label,price,tag 标签,价格
💳 credit card,payment 信用卡,支付;💰 money bag 钱袋;💵 banknote,cash,dollar 钞票,现金
💸 refund,money 退款,花钱;🧾 receipt,invoice 收据,发票;🏦 bank 银行;💎 gem,diamond 钻石
🚀 rocket,launch 火箭;✈️ plane,flight 飞机;🚗 car 汽车;🚆 train 火车;🏠 house,home 房子,家
🏢 office 办公楼;🏪 shop,store 商店;📍 location,pin,address 位置,地址;📱 mobile phone 手机
📞 telephone,call 电话;💻 laptop,computer 电脑;🎧 headphones,support 耳机;📷 camera,photo 相机,照片
🎥 video 视频;🔋 battery 电池;💡 idea,tip,bulb 灯泡,提示;📧 email 邮件;✉️ envelope,letter 信封
📝 memo,note 备忘,笔记;📄 document,page 文件;📋 clipboard,list 清单;📎 paperclip,attachment 附件
📌 pushpin 图钉;📁 folder 文件夹;📚 books,manual 书,手册;📅 calendar,date 日历,日期
📈 chart,growth 图表,增长;⏰ alarm clock,time 闹钟,时间;⏳ hourglass,wait 沙漏,等待,稍等
🔍 search 搜索;🔗 link 链接;🔒 lock,secure 锁,安全;🔑 key,password 钥匙,密码
🔧 wrench,fix,repair 扳手,维修;⚙️ gear,settings 齿轮,设置;🔔 bell,notification 铃铛,通知
📢 announcement 公告,喇叭;🗑️ bin,trash,delete 垃圾桶,删除`,
    symbols: `
❤️ red heart,love 红心,爱心;🧡 orange heart 橙心;💛 yellow heart 黄心;💚 green heart 绿心
💙 blue heart 蓝心;💜 purple heart 紫心;💔 broken heart 心碎;💯 hundred,100,perfect 满分
✅ check mark,done,yes 完成,对勾;✔️ tick,check 勾;❌ cross mark,no,wrong 错误,叉
⚠️ warning 警告,注意;❗ exclamation,important 感叹号,重要;❓ question mark 问号
ℹ️ information 信息;🚫 forbidden 禁止;🛑 stop 停止;🆕 new 新;🆓 free 免费;🆗 OK 可以
💬 speech bubble,chat 对话,聊天;➡️ right arrow 右箭头;⬅️ left arrow 左箭头;⬆️ up arrow 上箭头
⬇️ down arrow 下箭头;🔄 refresh,retry 刷新,重试;↩️ return,back 返回,退货;➕ plus 加;➖ minus 减
🔴 red circle 红圆;🟡 yellow circle 黄圆;🟢 green circle 绿圆;1️⃣ one,1 一;2️⃣ two,2 二
3️⃣ three,3 三;4️⃣ four,4 四;5️⃣ five,5 五`,
};
