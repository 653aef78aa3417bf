{{- $perNode := eq .Values.kind "DaemonSet" }}
{{- $user := ternary (int .Values.daemonSet.runAsUser) 65532 $perNode }}
{{- $image := required "set image.repository to the name of your Rumor image" .Values.image.repository -}}
apiVersion: apps/v1
kind: {{ .Values.kind }}
metadata:
  name: {{ include "rumor.name" . }}
  {{- include "rumor.metadata" . | nindent 2 }}
spec:
  {{- if $perNode }}
  # Only one daemon can use the data directory, so the old pod must stop first.
  updateStrategy:
    rollingUpdate:
      maxSurge: 0
      maxUnavailable: 1
  {{- else }}
  serviceName: {{ include "rumor.name" . }}
  replicas: {{ .Values.statefulSet.replicas }}
  podManagementPolicy: Parallel
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.statefulSet.storageClassName }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.statefulSet.storage }}
  {{- end }}
  selector:
    matchLabels:
      {{- include "rumor.labels" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "rumor.labels" . | nindent 8 }}
      {{- with .Values.podAnnotations }}
      annotations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      terminationGracePeriodSeconds: 60
      automountServiceAccountToken: false
      enableServiceLinks: false
      {{- range $key, $value := pick .Values "imagePullSecrets" "nodeSelector" "affinity" "priorityClassName" }}
      {{- if $value }}
      {{- dict $key $value | toYaml | nindent 6 }}
      {{- end }}
      {{- end }}
      {{- with (ternary .Values.daemonSet .Values.statefulSet $perNode).tolerations }}
      tolerations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      securityContext:
        {{- if eq $user 0 }}
        # The kubelet creates the data directory for root, and fsGroup does not apply to a hostPath.
        {{- end }}
        runAsNonRoot: {{ ne $user 0 }}
        runAsUser: {{ $user }}
        runAsGroup: 65532
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      {{- if not $perNode }}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              {{- include "rumor.labels" . | nindent 14 }}
      {{- end }}
      containers:
        - name: rumor
          image: {{ print $image ":" (.Values.image.tag | default .Chart.AppVersion) | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args:
            {{- include "rumor.arguments" . | nindent 12 }}
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: NODE_NAME
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
            {{- with .Values.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          ports:
            - name: gossip
              containerPort: 7400
            - name: http
              containerPort: 7500
            {{- if (.Values.discovery).enabled }}
            - name: consul
              containerPort: 8500
            # Also TCP. An upgrade merges this list by number, so a number must not appear twice.
            - name: dns
              containerPort: 8600
              protocol: UDP
            {{- end }}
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
          {{- with .Values.resources }}
          resources:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: data
              mountPath: /data
            {{- if not .Values.insecure }}
            # Without subPath, so that changes of the secret reach the running daemon.
            - name: credentials
              mountPath: /credentials
              readOnly: true
            {{- end }}
            # Netty unpacks its native library here.
            - name: tmp
              mountPath: /tmp
            {{- with .Values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        - name: tmp
          emptyDir:
            sizeLimit: 64Mi
        {{- if not .Values.insecure }}
        # docs/guides/kubernetes.md explains how to create this secret.
        - name: credentials
          secret:
            secretName: {{ .Values.secretName | quote }}
            defaultMode: 288 # r--r-----
        {{- end }}
        {{- if $perNode }}
        - name: data
          hostPath:
            path: {{ list .Values.daemonSet.hostPath .Release.Namespace .Release.Name | join "/" | clean | quote }}
            type: DirectoryOrCreate
        {{- end }}
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
