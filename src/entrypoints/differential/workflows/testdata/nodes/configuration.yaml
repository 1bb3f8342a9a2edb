# Images, and missing or updated configuration. Based on upstream's task pages and node tests for ConfigMaps, Secrets and security contexts.
- name: pull-new-image
  steps:
    - { create: pods/web, container: { sh: &polite trap 'exit 0' TERM; sleep 999 & wait, image: 'busybox:1.34' } }
    - &runs { see: web 1/1 Running }
- name: pull-always
  steps: [{ create: pods/web, container: { sh: *polite, imagePullPolicy: Always } }, *runs]
- name: pull-never
  steps: [{ create: pods/web, container: { image: 'busybox:1.33', imagePullPolicy: Never } }, { wait: 20 }]
- name: pull-keeps-failing
  steps:
    - { create: pods/web, container: { image: 'busybox:0.404' } }
    - &backs-off { see: web 0/1 ImagePullBackOff }
    - { see: web 0/1 ErrImagePull }
    - *backs-off
    - { logs: web }
- name: pull-corrected
  steps: [{ create: pods/web, container: { sh: *polite, image: 'busybox:0.404' } }, *backs-off, { patch: pods/web, container: { image: 'busybox:1.36' } }, *runs]
- name: image-name-invalid
  steps: [{ create: pods/web, container: { image: 'BusyBox:1.36' } }, { wait: 8 }]
- name: pull-secret-missing
  steps: [{ create: pods/web, pod: { imagePullSecrets: [{ name: login }] }, container: { sh: *polite } }, *runs]
- name: env-map-missing
  steps:
    - { create: pods/web, container: &needs-mode { sh: echo $MODE; sleep 999, env: [{ name: MODE, valueFrom: { configMapKeyRef: { name: settings, key: mode } } }] } }
    - &refused { see: web 0/1 CreateContainerConfigError }
    - { logs: web }
- name: env-map-comes-late
  steps:
    - { create: pods/web, container: *needs-mode }
    - *refused
    - &settings { create: configmaps/settings, data: { mode: one } }
    - *runs
    - { logs: web }
- name: env-key-missing
  steps: [{ create: configmaps/settings, data: { other: x } }, { create: pods/web, container: *needs-mode }, *refused]
- name: env-secret-missing
  steps: [{ create: pods/web, container: { sh: *polite, envFrom: [{ secretRef: { name: login } }] } }, *refused]
- name: env-optional
  steps:
    - { create: pods/web, container: { sh: 'echo "[$MODE]"; sleep 999', env: [{ name: MODE, valueFrom: { secretKeyRef: { name: login, key: mode, optional: true } } }] } }
    - *runs
    - { logs: web }
- name: env-changes-at-restart
  steps:
    - *settings
    - { create: pods/web, container: { <<: *needs-mode, sh: echo $MODE; sleep 8; echo $MODE } }
    - *runs
    - &changed { patch: configmaps/settings, data: { mode: two } }
    - { see: web 1/1 Running 1 }
    - { logs: web?previous=true }
    - { logs: web }
- name: env-expanded
  steps:
    - create: pods/web
      pod: &never { restartPolicy: Never }
      container:
        image: busybox:1.36
        command: [echo, $(B), $(C), $$(A), $(POD), $(LIMIT)]
        resources: { limits: { memory: 64Mi } }
        env:
          - { name: A, value: one }
          - { name: B, value: $(A)-two }
          - { name: POD, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
          - { name: LIMIT, valueFrom: { resourceFieldRef: { resource: limits.memory, divisor: 1Mi } } }
    - &completed { see: web 0/1 Completed }
    - &rest { wait: 5 }
    - { logs: web }
- name: volume-map-missing
  steps:
    - create: pods/web
      pod: &has-settings { volumes: [{ name: settings, configMap: { name: settings } }] }
      container: &reads { sh: 'until grep -q two /settings/mode; do sleep 1; done; echo changed', volumeMounts: &mounted [{ name: settings, mountPath: /settings }] }
    - { wait: 24 }
    - { logs: web }
- name: volume-map-comes-late
  steps: [{ create: pods/web, pod: *has-settings, container: *reads }, { wait: 11 }, *settings, *runs]
- name: volume-secret-missing
  steps: [{ create: pods/web, pod: { volumes: [{ name: settings, secret: { secretName: login } }] }, container: *reads }, { wait: 12 }]
- name: volume-key-missing
  steps:
    - *settings
    - { create: pods/web, pod: { volumes: [{ name: settings, configMap: { name: settings, items: [{ key: other, path: mode }] } }] }, container: *reads }
    - { wait: 12 }
- name: volume-optional
  steps: [{ create: pods/web, pod: { volumes: [{ name: settings, configMap: { name: settings, optional: true } }] }, container: *reads }, *runs]
- name: volume-follows-change
  steps: [*settings, { create: pods/web, pod: { <<: [*has-settings, *never] }, container: *reads }, *runs, *rest, *changed, *completed, *rest]
- name: volume-follows-at-sync
  steps:
    - *settings
    - { create: pods/web, pod: { <<: [*has-settings, *never] }, container: *reads }
    - *runs
    - *rest
    - *changed
    - { wait: 2 }
    - { patch: pods/web, metadata: { annotations: { nudge: '1' } } }
    - *completed
    - *rest
- name: volume-sub-path-stays
  steps:
    - *settings
    - create: pods/web
      pod: { <<: [*has-settings, *never] }
      container:
        sh: until grep -q two /settings/mode; do sleep 1; done; cat /single
        volumeMounts: [{ name: settings, mountPath: /settings }, { name: settings, mountPath: /single, subPath: mode }]
    - *runs
    - *rest
    - *changed
    - *completed
    - *rest
    - { logs: web }
- name: volume-map-read-only
  steps: [*settings, { create: pods/web, pod: { <<: [*has-settings, *never] }, container: { sh: sleep 3; touch /settings/new, volumeMounts: *mounted } }, &failed { see: web 0/1 Error }, *rest, { logs: web }]
- name: volume-labels-follow
  steps:
    - create: pods/web
      pod: { <<: *never, volumes: [{ name: settings, downwardAPI: { items: [{ path: mode, fieldRef: { fieldPath: metadata.labels } }] } }] }
      container: *reads
    - *runs
    - { patch: pods/web, metadata: { labels: { step: two } } }
    - *completed
    - *rest
- name: host-path-missing
  steps: [{ create: pods/web, pod: { volumes: [{ name: settings, hostPath: { path: /no/such/folder, type: Directory } }] }, container: *reads }, { wait: 12 }]
- name: must-not-be-root
  steps: [{ create: pods/web, pod: { securityContext: { runAsNonRoot: true } }, container: { sh: *polite } }, *refused]
- name: runs-as-user
  steps:
    - { create: pods/web, pod: { <<: *never, securityContext: { runAsUser: 1000, runAsGroup: 3000, fsGroup: 2000 } }, container: { sh: id; sleep 3; touch /etc/x } }
    - *failed
    - *rest
    - { logs: web }
- name: root-read-only
  steps: [{ create: pods/web, pod: *never, container: { sh: sleep 3; echo x > /tmp/x, securityContext: { readOnlyRootFilesystem: true } } }, *failed, *rest, { logs: web }]
- name: own-host-name
  steps:
    - { create: pods/web, pod: { <<: *never, hostname: shop }, container: { sh: hostname; pwd; sleep 3, workingDir: /work } }
    - *completed
    - *rest
    - { logs: web }
