# A worker that grades the classes in a database until none are left. Put the course's tarball next to this file, then run:
#   docker build -t course-worker .
# Use the same tarball that you run `class grade` with, because a worker rejects classes from a different version.
FROM node:26-slim
# bubblewrap sandboxes the students' code. tini forwards SIGTERM, so that a worker can release the jobs it hasn't graded.
RUN apt-get update -qq \
 && apt-get install -y -qq --no-install-recommends bubblewrap tini \
 && rm -rf /var/lib/apt/lists/*
RUN --mount=type=bind,target=/here \
    set -- /here/my-cluster-course-*.tgz; \
    if [ $# -ne 1 ] || [ ! -f "$1" ]; then \
      echo "The image needs exactly one my-cluster-course-VERSION.tgz. Put it next to the Dockerfile and build again." >&2; exit 1; \
    fi; \
    npm install --global "$1" && npm cache clean --force
# Bubblewrap doesn't need root. The user is numeric because Kubernetes can't verify that a named user isn't root.
USER 1000:1000
ENV HOME=/tmp
WORKDIR /tmp
ENTRYPOINT ["tini", "--", "course"]
CMD ["class", "work"]
