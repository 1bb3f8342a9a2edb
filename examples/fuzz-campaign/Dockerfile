# The command line in a container: `docker build -f examples/fuzz-campaign/Dockerfile -t vitrine .` from the root of a clone.
# The first stage bundles it; the second has Node.js and the bundle, and nothing else.

FROM node:22-slim AS build
WORKDIR /vitrine
COPY package.json package-lock.json ./
RUN npm ci --no-audit --no-fund
COPY tsconfig.json ./
COPY scripts scripts
COPY src src
RUN npx vite build --config scripts/build/command-line.config.ts --outDir /bundle \
  && cp package.json /bundle/

FROM node:22-slim
COPY --from=build /bundle /vitrine
# Findings are written here, if a volume is mounted; the program itself needs no place to write to.
WORKDIR /findings
USER 1000:1000
ENTRYPOINT ["node", "/vitrine/main.js"]
CMD ["--help"]
