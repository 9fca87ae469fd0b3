# Three nodes on one machine, with TLS between them. See docs/operating/install.md.
name: roundhouse

x-node: &node
  image: roundhouse
  pull_policy: never
  command: [serve]
  restart: unless-stopped
  # A node exits at most 75 seconds after its drain time.
  stop_grace_period: 90s
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  ulimits:
    nofile: 65536

x-environment: &environment
  ROUNDHOUSE_CLUSTER: roundhouse
  ROUNDHOUSE_MEMBERS: 1=node1:7081,2=node2:7081,3=node3:7081
  ROUNDHOUSE_DATA_DIRECTORY: /var/lib/roundhouse/data
  ROUNDHOUSE_CLUSTER_KEY_FILE: /etc/roundhouse/cluster.key
  ROUNDHOUSE_PUBLIC_LISTEN: 0.0.0.0:8080
  ROUNDHOUSE_OPERATIONS_LISTEN: 0.0.0.0:9080
  ROUNDHOUSE_PEER_LISTEN: 0.0.0.0:7081
  ROUNDHOUSE_PEER_TLS_CA_FILE: /etc/roundhouse/ca.pem
  ROUNDHOUSE_PEER_TLS_CERTIFICATE_FILE: /etc/roundhouse/peer.pem
  ROUNDHOUSE_PEER_TLS_KEY_FILE: /etc/roundhouse/peer.key
  ROUNDHOUSE_BOOTSTRAP_LOGIN: admin
  ROUNDHOUSE_BOOTSTRAP_PASSWORD_FILE: /etc/roundhouse/admin.password
  ROUNDHOUSE_DRAIN_SECONDS: "10"
  ROUNDHOUSE_BACKUP_DIRECTORY: /var/lib/roundhouse/backups
  ROUNDHOUSE_BACKUP_KEEP: "4"
  # A proxy reaches a container from a private address. It is trusted for clicks only.
  ROUNDHOUSE_CLICK_PROXIES:
    127.0.0.0/8,::1,10.0.0.0/8,172.16.0.0/12,192.168.0.0/16,100.64.0.0/10,fc00::/7

services:
  # Run once. Each node mounts only its own folder of the result.
  init:
    image: roundhouse
    pull_policy: never
    profiles: [setup]
    command: [init, --cluster, roundhouse, --directory, /etc/roundhouse, node1, node2, node3]
    volumes:
      - { type: volume, source: keys, target: /etc/roundhouse }

  node1:
    <<: *node
    environment:
      <<: *environment
      ROUNDHOUSE_NODE: "1"
      ROUNDHOUSE_PUBLIC_URL: http://127.0.0.1:8081
    ports: ["127.0.0.1:8081:8080"]
    volumes:
      - { type: volume, source: data1, target: /var/lib/roundhouse }
      - type: volume
        source: keys
        target: /etc/roundhouse
        read_only: true
        volume: { subpath: node1 }

  node2:
    <<: *node
    environment:
      <<: *environment
      ROUNDHOUSE_NODE: "2"
      ROUNDHOUSE_PUBLIC_URL: http://127.0.0.1:8082
    ports: ["127.0.0.1:8082:8080"]
    volumes:
      - { type: volume, source: data2, target: /var/lib/roundhouse }
      - type: volume
        source: keys
        target: /etc/roundhouse
        read_only: true
        volume: { subpath: node2 }

  node3:
    <<: *node
    environment:
      <<: *environment
      ROUNDHOUSE_NODE: "3"
      ROUNDHOUSE_PUBLIC_URL: http://127.0.0.1:8083
    ports: ["127.0.0.1:8083:8080"]
    volumes:
      - { type: volume, source: data3, target: /var/lib/roundhouse }
      - type: volume
        source: keys
        target: /etc/roundhouse
        read_only: true
        volume: { subpath: node3 }

volumes:
  keys:
  data1:
  data2:
  data3:
