apiVersion: v1
type: postrenderer/v1
name: without
version: 1.0.0
runtime: subprocess
runtimeConfig:
  platformCommand:
    - command: node
      args: ['${HELM_PLUGIN_DIR}/without.mjs']
