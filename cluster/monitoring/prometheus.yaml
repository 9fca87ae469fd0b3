# An example Prometheus configuration for one Roundhouse cluster.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - alerts.yaml

scrape_configs:
  # The alerts and the dashboard rely on this job name and on the "cluster" label.
  - job_name: roundhouse
    static_configs:
      # Each node's operations.listen address. Add one entry like this per cluster.
      - targets: ["10.0.0.1:9080", "10.0.0.2:9080", "10.0.0.3:9080"]
        labels:
          cluster: support
