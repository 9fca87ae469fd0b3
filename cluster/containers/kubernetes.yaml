# Three nodes with TLS between them. Create the Secrets first: see docs/operating/install.md.

# Gives each pod a DNS name. Nodes must find each other before they are ready.
apiVersion: v1
kind: Service
metadata:
  name: roundhouse-peers
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app.kubernetes.io/name: roundhouse }
  ports:
    - { name: peer, port: 7081, targetPort: peer }
    - { name: operations, port: 9080, targetPort: operations }
---
# The ready nodes. Point an Ingress or a Gateway that terminates TLS at this Service. It must not
# log query strings, nor log or retry a bot program's calls; see docs/operating/load-balancers.md.
apiVersion: v1
kind: Service
metadata:
  name: roundhouse
spec:
  selector: { app.kubernetes.io/name: roundhouse }
  ports:
    - { name: public, port: 8080, targetPort: public }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: roundhouse
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app.kubernetes.io/name: roundhouse }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: roundhouse
spec:
  serviceName: roundhouse-peers
  # Changing this number does not change the cluster's membership.
  replicas: 3
  # A pod's ordinal is its node ID.
  ordinals: { start: 1 }
  # No node is ready without a quorum, so the first pod must not wait for readiness.
  podManagementPolicy: Parallel
  # With Parallel, a rolling update can delete a ready pod while another is unready, and it ignores
  # the disruption budget. After changing the template, run kubernetes-rollout instead.
  updateStrategy: { type: OnDelete, rollingUpdate: null }
  minReadySeconds: 10
  selector:
    matchLabels: { app.kubernetes.io/name: roundhouse }
  template:
    metadata:
      labels: { app.kubernetes.io/name: roundhouse }
    spec:
      # Service links would add ROUNDHOUSE_* variables that are not settings.
      enableServiceLinks: false
      automountServiceAccountToken: false
      # A node exits at most 75 seconds after its drain time.
      terminationGracePeriodSeconds: 90
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: { app.kubernetes.io/name: roundhouse }
      containers:
        - name: roundhouse
          # Replace with the name under which you pushed the image.
          image: roundhouse:0.7.0
          args: [serve]
          env:
            - name: ROUNDHOUSE_NODE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            # Replace with the URL that browsers use.
            - { name: ROUNDHOUSE_PUBLIC_URL, value: "http://127.0.0.1:8080" }
            - { name: ROUNDHOUSE_CLUSTER, value: roundhouse }
            - name: ROUNDHOUSE_MEMBERS
              value: "1=roundhouse-1.roundhouse-peers:7081,\
                2=roundhouse-2.roundhouse-peers:7081,\
                3=roundhouse-3.roundhouse-peers:7081"
            - { name: ROUNDHOUSE_DATA_DIRECTORY, value: /var/lib/roundhouse/data }
            - name: ROUNDHOUSE_CLUSTER_KEY_FILE
              value: /etc/roundhouse/node$(ROUNDHOUSE_NODE)/cluster.key
            - { name: ROUNDHOUSE_PUBLIC_LISTEN, value: "0.0.0.0:8080" }
            - { name: ROUNDHOUSE_OPERATIONS_LISTEN, value: "0.0.0.0:9080" }
            - { name: ROUNDHOUSE_PEER_LISTEN, value: "0.0.0.0:7081" }
            - name: ROUNDHOUSE_PEER_TLS_CA_FILE
              value: /etc/roundhouse/node$(ROUNDHOUSE_NODE)/ca.pem
            - name: ROUNDHOUSE_PEER_TLS_CERTIFICATE_FILE
              value: /etc/roundhouse/node$(ROUNDHOUSE_NODE)/peer.pem
            - name: ROUNDHOUSE_PEER_TLS_KEY_FILE
              value: /etc/roundhouse/node$(ROUNDHOUSE_NODE)/peer.key
            - { name: ROUNDHOUSE_BOOTSTRAP_LOGIN, value: admin }
            - name: ROUNDHOUSE_BOOTSTRAP_PASSWORD_FILE
              value: /etc/roundhouse/node$(ROUNDHOUSE_NODE)/admin.password
            - { name: ROUNDHOUSE_DRAIN_SECONDS, value: "10" }
            - { name: ROUNDHOUSE_BACKUP_DIRECTORY, value: /var/lib/roundhouse/backups }
            - { name: ROUNDHOUSE_BACKUP_KEEP, value: "4" }
            # The Ingress has a private address. It is trusted for clicks only.
            - name: ROUNDHOUSE_CLICK_PROXIES
              value: 127.0.0.0/8,::1,10.0.0.0/8,172.16.0.0/12,192.168.0.0/16,100.64.0.0/10,fc00::/7
          ports:
            - { name: public, containerPort: 8080 }
            - { name: peer, containerPort: 7081 }
            - { name: operations, containerPort: 9080 }
          # Startup time grows with the amount of data.
          startupProbe:
            httpGet: { path: /healthz, port: operations }
            periodSeconds: 2
            failureThreshold: 450
          livenessProbe:
            httpGet: { path: /healthz, port: operations }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: { path: /readyz, port: operations }
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          resources:
            requests: { cpu: 500m, memory: 1Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /var/lib/roundhouse }
            - { name: node1, mountPath: /etc/roundhouse/node1, readOnly: true }
            - { name: node2, mountPath: /etc/roundhouse/node2, readOnly: true }
            - { name: node3, mountPath: /etc/roundhouse/node3, readOnly: true }
      # Mode 288 is octal 0440: readable by fsGroup.
      volumes:
        - { name: node1, secret: { secretName: roundhouse-node1, defaultMode: 288 } }
        - { name: node2, secret: { secretName: roundhouse-node2, defaultMode: 288 } }
        - { name: node3, secret: { secretName: roundhouse-node3, defaultMode: 288 } }
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: 20Gi }
