# Services, with their Endpoints and EndpointSlices.
- name: service-endpoints
  steps:
    - { create: replicasets/web, spec: { replicas: 2 } }
    - { create: services/web, metadata: { labels: { tier: front } }, spec: { type: NodePort } }
- name: service-without-pods
  steps:
    - { create: services/web }
- name: service-named-port
  steps:
    - { create: pods/web, container: { ports: [{ name: http, containerPort: 8080 }] } }
    - create: pods/other
      metadata: &web { labels: { app: web } }
      container: { ports: [{ name: http, containerPort: 9090 }] }
    - { create: pods/portless, metadata: *web }
    - { create: services/web, spec: { ports: [{ port: 80, targetPort: http }] } }
- name: service-headless-without-ports
  steps:
    - { create: pods/web, pod: { hostname: first, subdomain: web } }
    - { create: services/web, spec: { clusterIP: None, ports: null } }
- name: service-unready
  steps:
    - create: pods/web
      container: { image: 'nginx:1.27-alpine', readinessProbe: { exec: { command: ['false'] } } }
    - { create: services/web }
    - { create: services/all, spec: { selector: { app: web }, publishNotReadyAddresses: true } }
    - { until: pods/web, shows: '"phase":"Running"' }
- name: service-changes-selector
  steps:
    - { create: pods/web }
    - { create: pods/next }
    - { create: services/web }
    - { patch: services/web, spec: { selector: { app: next } } }
- name: service-loses-pod
  steps:
    - { create: pods/web }
    - { create: services/web }
    - { delete: pods/web }
- name: service-deleted
  steps:
    - { create: pods/web }
    - { create: services/web }
    - { delete: services/web }
- name: service-mirrored
  steps:
    - { create: services/db, spec: { selector: null } }
    - create: endpoints/db
      subsets: [{ addresses: [{ ip: 192.0.2.7 }], notReadyAddresses: [{ ip: 192.0.2.8 }], ports: [{ port: 5432 }] }]
- name: service-external-name
  steps:
    - { create: services/db, spec: { type: ExternalName, externalName: db.example.com, selector: null } }
- name: service-terminating-pod
  steps:
    - { create: pods/web, metadata: { finalizers: [example.com/hold] } }
    - { create: pods/other, metadata: *web }
    - { create: services/web }
    - { delete: pods/web }
- name: service-two-ports
  steps:
    - { create: pods/web, container: { ports: [{ name: http, containerPort: 8080 }] } }
    - create: services/web
      spec:
        ports: [{ name: web, port: 80, targetPort: http, appProtocol: http }, { name: admin, port: 81, targetPort: admin }]
- name: service-changes-type
  steps:
    - { create: pods/web }
    - { create: services/web, spec: { type: NodePort, externalTrafficPolicy: Local } }
    - { patch: services/web, spec: { type: ClusterIP, sessionAffinity: ClientIP } }
- name: service-leaves-external-name
  steps:
    - { create: pods/web }
    - { create: services/web, spec: { type: ExternalName, externalName: web.example.com } }
    - { look: endpoints/web, at: reason }
    - { patch: services/web, spec: { type: ClusterIP, externalName: null } }
- name: service-gains-selector
  steps:
    - { create: pods/web }
    - { create: services/web, spec: { selector: null } }
    - &manual { create: endpoints/web, subsets: [{ addresses: [{ ip: 192.0.2.7 }], ports: [{ port: 80 }] }] }
    - { patch: services/web, spec: { selector: { app: web } } }
- name: service-loses-selector
  steps:
    - { create: pods/web }
    - { create: services/web }
    - { patch: services/web, spec: { selector: null } }
- name: service-mirror-follows
  steps:
    - { create: services/web, spec: { selector: null } }
    - *manual
    - patch: endpoints/web
      metadata: { labels: { tier: back }, annotations: { team: shop } }
      subsets: [{ addresses: [{ ip: 192.0.2.8 }, { ip: '2001:db8::8' }], ports: [{ port: 81 }] }]
- name: service-mirror-skipped
  steps:
    - { create: services/web, spec: { selector: null } }
    - *manual
    - { patch: endpoints/web, metadata: { labels: { endpointslice.kubernetes.io/skip-mirror: 'true' } } }
- name: service-slice-returns
  steps:
    - { create: pods/web }
    - { create: services/web, metadata: { labels: { app: web, tier: front } } }
    - { delete: endpointslices/@web }
    - { patch: services/web, metadata: { labels: { tier: null, team: shop } } }
- name: service-external-name-deleted
  steps:
    - { create: services/web, spec: { selector: null } }
    - *manual
    - { patch: services/web, spec: { type: ExternalName, externalName: web.example.com } }
    - { delete: services/web }
