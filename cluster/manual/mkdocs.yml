# The settings of the manual's site. build_site.py adds the pages, the navigation and the version.
site_name: Roundhouse manual
# Pages named *.html can also be opened without a server.
use_directory_urls: false
strict: true
validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn

theme:
  name: material
  # The theme would load its fonts from Google.
  font: false
  logo: icon.svg
  favicon: icon.svg
  features: [content.code.copy, navigation.prune, navigation.tabs, navigation.tabs.sticky, toc.follow]
  palette:
    - {media: "(prefers-color-scheme: light)", scheme: default, primary: custom, accent: custom}
    - {media: "(prefers-color-scheme: dark)", scheme: slate, primary: custom, accent: custom}
extra_css: [manual.css]

markdown_extensions:
  - md_in_html
  - pymdownx.highlight
  - pymdownx.superfences
  - sane_lists
  - toc:
      permalink: true
      # The same anchors as on GitHub.
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}
