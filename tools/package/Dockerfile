# The playground for a room: built from this checkout, served to everybody who reaches the machine.
#   docker build -t etcd-playground -f tools/package/Dockerfile . && docker run --rm -p 5170:5170 etcd-playground
FROM node:26-slim AS build
WORKDIR /build
COPY . .
RUN npm ci --no-audit --no-fund && npm pack

FROM node:26-slim
COPY --from=build /build/etcd-playground-*.tgz /tmp/
RUN npm install --global /tmp/etcd-playground-*.tgz && rm /tmp/etcd-playground-*.tgz
USER node
EXPOSE 5170
ENTRYPOINT ["etcd-playground", "--host", "0.0.0.0", "--no-open"]
