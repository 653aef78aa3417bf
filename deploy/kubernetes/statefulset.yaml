apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: rumor
  labels:
    app.kubernetes.io/name: rumor
spec:
  serviceName: rumor
  replicas: 5
  # There is no first one, for which the others would have to wait.
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app.kubernetes.io/name: rumor
  template:
    metadata:
      labels:
        app.kubernetes.io/name: rumor
    spec:
      # It flushes and goes within seconds.
      terminationGracePeriodSeconds: 60
      automountServiceAccountToken: false
      # They would be called RUMOR_SERVICE_HOST and the like, and be taken for settings.
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        # The volume is for it to write on.
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      # Two on one node would go together.
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: rumor
      containers:
        - name: rumor
          image: rumor
          imagePullPolicy: IfNotPresent
          args:
            - daemon
            - --secret-file
            - /credentials/cluster.secret
            - --access-file
            - /credentials/access
            - --seeds
            - rumor:7400
            # A name that follows it to its next address.
            - --advertise
            - $(POD_NAME).rumor:7400
            # The names that other pods use, and can verify with the output of `rumor authority`.
            - --https-authority
            - --http-hosts
            - >-
              rumor,
              rumor-client,
              $(POD_NAME).rumor,
              rumor-client.$(POD_NAMESPACE),
              rumor-client.$(POD_NAMESPACE).svc,
              rumor-client.$(POD_NAMESPACE).svc.cluster.local,
              $(POD_NAME).rumor.$(POD_NAMESPACE),
              $(POD_NAME).rumor.$(POD_NAMESPACE).svc,
              $(POD_NAME).rumor.$(POD_NAMESPACE).svc.cluster.local,
              rumor.$(POD_NAMESPACE),
              rumor.$(POD_NAMESPACE).svc,
              rumor.$(POD_NAMESPACE).svc.cluster.local
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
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
            requests:
              cpu: 100m
              memory: 256Mi
            limits:
              memory: 1Gi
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
            # The transport unpacks its native part there.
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
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            # Three times --retain-hard, twice --max-keys-bytes, and free space.
            storage: 4Gi
