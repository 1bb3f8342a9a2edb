# All probe types. Based on "Configure Liveness, Readiness and Startup Probes" and upstream's probe node tests.
- name: ready-at-once
  steps:
    - { create: pods/web, container: { sh: &polite trap 'exit 0' TERM; sleep 999 & wait, readinessProbe: { exec: &passes { command: ['true'] } } } }
    - &ready { see: web 1/1 Running }
    - &rest { wait: 5 }
- name: ready-after-delay
  steps: [{ create: pods/web, container: { sh: *polite, readinessProbe: { exec: *passes, initialDelaySeconds: 5 } } }, *ready, *rest]
- name: ready-after-long-delay
  steps: [{ create: pods/web, container: { sh: *polite, readinessProbe: { exec: *passes, initialDelaySeconds: 15, periodSeconds: 6 } } }, *ready, *rest]
- name: ready-after-three-successes
  steps: [{ create: pods/web, container: { sh: *polite, readinessProbe: { exec: *passes, periodSeconds: 4, successThreshold: 3 } } }, *ready, *rest]
- name: never-ready
  steps: [{ create: pods/web, container: { sh: *polite, readinessProbe: { exec: { command: [cat, /tmp/healthy] }, periodSeconds: 5 } } }, { wait: 30 }]
- name: ready-and-not-again
  steps:
    - create: pods/web
      container:
        sh: touch /tmp/ok; sleep 8; rm /tmp/ok; sleep 12; touch /tmp/ok; sleep 999
        readinessProbe: { exec: &has-file { command: [test, -e, /tmp/ok] }, periodSeconds: 2 }
    - *ready
    - { see: web 0/1 Running }
    - { look: pods/web, at: status.conditions }
    - *ready
- name: ready-by-http
  steps:
    - create: pods/web
      container:
        sh: &serves-late echo ok > /tmp/index.html; sleep 5; httpd -f -p 8080 -h /tmp & trap 'exit 0' TERM; wait
        readinessProbe: { httpGet: { port: 8080 }, periodSeconds: 3 }
    - *ready
    - *rest
- name: ready-by-tcp
  steps: [{ create: pods/web, container: { sh: *serves-late, readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 3 } } }, *ready, *rest]
- name: ready-by-named-port
  steps:
    - { create: pods/web, container: { sh: *serves-late, ports: [{ name: http, containerPort: 8080 }], readinessProbe: { httpGet: { port: http }, periodSeconds: 3 } } }
    - *ready
- name: probe-port-unknown
  steps: [{ create: pods/web, container: { sh: *serves-late, readinessProbe: { httpGet: { port: http }, periodSeconds: 5 } } }, { wait: 20 }]
- name: probe-path-missing
  steps: [{ create: pods/web, container: { sh: *serves-late, readinessProbe: { httpGet: { port: 8080, path: /healthz }, initialDelaySeconds: 8, periodSeconds: 5 } } }, { wait: 25 }]
- name: probe-grpc-refused
  steps: [{ create: pods/web, container: { sh: *polite, readinessProbe: { grpc: { port: 9090 }, periodSeconds: 5 } } }, { wait: 20 }]
- name: probe-times-out
  steps: [{ create: pods/web, container: { sh: *polite, readinessProbe: { exec: { command: [sleep, '3'] }, periodSeconds: 5 } } }, { wait: 20 }]
- name: probe-has-more-time
  steps: [{ create: pods/web, container: { sh: *polite, readinessProbe: { exec: { command: [sleep, '3'] }, timeoutSeconds: 6 } } }, *ready, *rest]
- name: readiness-program-missing
  steps: [{ create: pods/web, container: { sh: *polite, readinessProbe: { exec: &curl { command: [curl, localhost] }, periodSeconds: 5 } } }, { wait: 20 }]
- name: liveness-program-missing
  steps: [{ create: pods/web, container: { sh: *polite, livenessProbe: { exec: *curl, periodSeconds: 5 } } }, { wait: 32 }]
- name: liveness-script-lacks-program
  steps:
    - { create: pods/web, container: { sh: *polite, livenessProbe: { exec: { command: [sh, -c, curl localhost] }, periodSeconds: 4 } } }
    - &restarted { see: web 1/1 Running 1 }
- name: liveness-passes
  steps: [{ create: pods/web, container: { sh: *polite, livenessProbe: { exec: *passes, periodSeconds: 3 } } }, { wait: 20 }]
- name: liveness-file-removed
  steps:
    - create: pods/web
      container:
        sh: touch /tmp/healthy; sleep 12; rm -f /tmp/healthy; sleep 600
        livenessProbe: { exec: { command: [cat, /tmp/healthy] }, initialDelaySeconds: 5, periodSeconds: 5 }
    - *restarted
    - *rest
- name: liveness-default-period
  steps: [{ create: pods/web, container: { sh: *polite, livenessProbe: { exec: &fails { command: ['false'] } } } }, *restarted]
- name: liveness-keeps-failing
  steps:
    - { create: pods/web, container: { sh: *polite, livenessProbe: { exec: *fails, periodSeconds: 1, failureThreshold: 8 } } }
    - { wait: 100 }
- name: liveness-by-tcp
  steps: [{ create: pods/web, container: { sh: *polite, livenessProbe: { tcpSocket: { port: 81 }, initialDelaySeconds: 7, periodSeconds: 4, failureThreshold: 2 } } }, *restarted]
- name: liveness-kills-slow-starter
  steps:
    - { create: pods/web, container: { sh: trap 'exit 1' TERM; sleep 60 & wait, livenessProbe: { httpGet: { port: 8080 }, periodSeconds: 3 } } }
    - { see: web 1/1 Running 2 }
- name: liveness-fails-never
  steps:
    - { create: pods/web, pod: { restartPolicy: Never }, container: { sh: *polite, livenessProbe: { exec: *fails, periodSeconds: 3 } } }
    - { see: web 0/1 Completed }
    - *rest
- name: liveness-own-grace-period
  steps:
    - { create: pods/web, container: { sh: sleep 999, livenessProbe: { exec: *fails, periodSeconds: 4, failureThreshold: 2, terminationGracePeriodSeconds: 5 } } }
    - *restarted
- name: startup-protects
  steps:
    - create: pods/web
      container:
        sh: sleep 13; touch /tmp/ok; sleep 999
        startupProbe: { exec: *has-file, periodSeconds: 5, failureThreshold: 10 }
        livenessProbe: { exec: *has-file, periodSeconds: 1 }
    - { see: web 0/1 Running }
    - { look: pods/web, at: status.containerStatuses }
    - *ready
    - *rest
- name: startup-default-period
  steps: [{ create: pods/web, container: { sh: *polite, startupProbe: { exec: *passes } } }, *ready, *rest]
- name: startup-then-readiness
  steps:
    - { create: pods/web, container: { sh: *polite, startupProbe: { exec: *passes, periodSeconds: 4 }, readinessProbe: { exec: *passes, periodSeconds: 30 } } }
    - *ready
- name: startup-fails
  steps: [{ create: pods/web, container: { sh: *polite, startupProbe: { exec: *fails, periodSeconds: 4 } } }, { see: web 0/1 Running 1 }]
- name: readiness-gate
  steps:
    - { create: pods/web, pod: { readinessGates: [{ conditionType: example.com/open }] }, container: { sh: *polite } }
    - *ready
    - { look: pods/web, at: status.conditions }
    - { patch: pods/web/status, status: { conditions: [{ type: example.com/open, status: 'True' }] } }
    - *rest
- name: server-in-background
  steps:
    - create: pods/web
      container:
        sh: echo ok > /tmp/index.html; httpd -p 8080 -h /tmp; echo next; sleep 999
        readinessProbe: { httpGet: { port: 8080 }, periodSeconds: 2 }
    - *ready
    - { logs: web }
- name: server-leaves-container
  steps: [{ create: pods/web, pod: { restartPolicy: Never }, container: { image: 'busybox:1.36', command: [httpd, -p, '8080'] } }, { wait: 10 }]
