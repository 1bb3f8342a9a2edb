# Simulated behavior of the images used in e2e/clients/workflows/.
ghcr.io/acme/operator:
  after: 30s
  log: ready to serve
  secrets: { acme-certs: { token: written } }
  answers: { 8080: hello from acme }
ghcr.io/acme/migrate:
  - { command: check, exits: 3 }
  - { after: 3s, exits: 0 }
ghcr.io/acme/guard:
  webhooks:
    /validate: { denies: the guard says no }
    /mutate: { patch: [{ op: add, path: /metadata/labels/guarded, value: 'yes' }] }
