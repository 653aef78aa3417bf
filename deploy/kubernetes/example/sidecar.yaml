# A pod whose program gets its files from the jobs in /etc/rumor/jobs. It needs Kubernetes 1.29 or newer.
# The image contains the program, the jobs and Rumor, see docs/guides/docker.md. The jobs write to /etc/web.
apiVersion: v1
kind: Pod
metadata: {name: web-with-jobs, namespace: web}
spec:
  # 30 seconds for the program, and then 60 for a running command of the sidecar.
  terminationGracePeriodSeconds: 90
  # So that `reload` can send a signal to the program.
  shareProcessNamespace: true
  initContainers:
    # The sidecar starts before the program, so its first `reload` can fail. These files then remain.
    - name: files
      image: &image registry.example.org/web
      command: [rumor, apply, --before-start, /etc/rumor/jobs]
      env: &env
        - {name: RUMOR_NODE, value: rumor-client.rumor.svc}
        - {name: RUMOR_TOKEN_FILE, value: /run/secrets/rumor/web.token}
      volumeMounts: &mounts
        - {name: files, mountPath: /etc/web}
        - {name: rumor, mountPath: /run/secrets/rumor, readOnly: true}
    # Kubernetes stops this container after the program. An ordinary one stops at once, while the program still runs,
    # and so must not have --stops-after-program. Nor must one with a liveness probe.
    - name: jobs
      restartPolicy: Always
      image: *image
      command: [rumor, apply, --temporary, --stops-after-program, /etc/rumor/jobs]
      env: *env
      volumeMounts: *mounts
  containers:
    - name: web
      image: *image
      volumeMounts: [{name: files, mountPath: /etc/web, readOnly: true}]
  volumes:
    - {name: files, emptyDir: {}}
    - {name: rumor, secret: {secretName: web-token}}
