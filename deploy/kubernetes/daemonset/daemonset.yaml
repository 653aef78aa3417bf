apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: rumor
  labels:
    app.kubernetes.io/name: rumor
spec:
  # Only one daemon can use the data directory, so the old pod must stop first.
  updateStrategy:
    rollingUpdate:
      maxSurge: 0
      maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: rumor
  template:
    metadata:
      labels:
        app.kubernetes.io/name: rumor
    spec:
      terminationGracePeriodSeconds: 60
      automountServiceAccountToken: false
      enableServiceLinks: false
      nodeSelector:
        kubernetes.io/os: linux
      tolerations:
        - operator: Exists
      securityContext:
        # The kubelet creates the data directory for root, and fsGroup does not apply to a hostPath.
        runAsNonRoot: false
        runAsUser: 0
        runAsGroup: 65532
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: rumor
          image: rumor
          imagePullPolicy: IfNotPresent
          args:
            - daemon
            - --access-file
            - /credentials/access
            # The names that other pods use, and can verify with the output of `rumor authority`.
            - --https-authority
            - --http-hosts
            - >-
              rumor,
              rumor-client,
              rumor-client.$(POD_NAMESPACE),
              rumor-client.$(POD_NAMESPACE).svc,
              rumor-client.$(POD_NAMESPACE).svc.cluster.local,
              rumor.$(POD_NAMESPACE),
              rumor.$(POD_NAMESPACE).svc,
              rumor.$(POD_NAMESPACE).svc.cluster.local
            - --name
            - $(NODE_NAME)
            - --secret-file
            - /credentials/cluster.secret
            - --seeds
            - rumor:7400
            # The daemon leaves the cluster when it stops. If its node vanishes, the others remove it.
            - --transient
          env:
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: NODE_NAME
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
          ports:
            - name: gossip
              containerPort: 7400
            - name: http
              containerPort: 7500
          # The daemon has five minutes to read its log.
          startupProbe:
            httpGet:
              path: /live
              port: http
            periodSeconds: 2
            failureThreshold: 150
          livenessProbe:
            httpGet:
              path: /live
              port: http
            periodSeconds: 10
            timeoutSeconds: 3
            failureThreshold: 3
          readinessProbe:
            httpGet:
              path: /ready
              port: http
            periodSeconds: 2
            timeoutSeconds: 3
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 100m
              memory: 256Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: data
              mountPath: /data
            # Without subPath, so that changes of the secret reach the running daemon.
            - name: credentials
              mountPath: /credentials
              readOnly: true
            # Netty unpacks its native library here.
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: tmp
          emptyDir:
            sizeLimit: 64Mi
        # docs/guides/kubernetes.md explains how to create this secret.
        - name: credentials
          secret:
            secretName: rumor
            defaultMode: 288 # r--r-----
        - name: data
          hostPath:
            path: /var/lib/rumor-pods/rumor/rumor
            type: DirectoryOrCreate
