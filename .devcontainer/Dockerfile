# The programs that the course needs. The course itself is your clone, which is mounted at run time.
FROM docker.io/library/node:26-bookworm-slim
RUN apt-get update -qq \
 && apt-get install -y -qq --no-install-recommends bubblewrap nftables iproute2 procps skopeo \
      bind9-dnsutils ca-certificates curl etcd-client git less nano openssl \
 && rm -rf /var/lib/apt/lists/*
COPY --from=registry.k8s.io/kubectl:v1.34.3 /bin/kubectl /usr/local/bin/kubectl
# Helm's makers publish no image.
ARG HELM_DOWNLOADS=https://get.helm.sh
RUN platform="linux-$(dpkg --print-architecture)" \
 && curl -fsSL -o /tmp/helm.tar.gz "$HELM_DOWNLOADS/helm-v4.2.0-$platform.tar.gz" \
 && tar -xzf /tmp/helm.tar.gz -C /usr/local/bin --no-same-owner --strip-components=1 "$platform/helm" \
 && rm /tmp/helm.tar.gz
# A new volume takes its owner and mode from the image. On Linux, the tools give `node` the host
# user's id afterward, and only fix the owners in its home. So anyone may write to node_modules.
RUN install -d -m 777 /workspaces/course/node_modules \
 && install -d -o node -g node /home/node/.local
ENV LANG=C.UTF-8
USER node
WORKDIR /workspaces/course
