# A worker: it grades the classes of a database until nothing is left. Put the course's tarball beside this file, then:
#   docker build -t course-worker .
# The tarball must be the one with which you run `class grade`: a worker refuses classes of another version.
FROM node:24-slim
# bubblewrap is the box for learners' code. tini passes SIGTERM on, so that a worker can give back what it has not graded.
RUN apt-get update -qq \
 && apt-get install -y -qq --no-install-recommends bubblewrap tini \
 && rm -rf /var/lib/apt/lists/*
RUN --mount=type=bind,target=/here \
    set -- /here/my-cluster-course-*.tgz; \
    if [ $# -ne 1 ] || [ ! -f "$1" ]; then \
      echo "The image needs exactly one my-cluster-course-VERSION.tgz. Put it beside the Dockerfile, and build again." >&2; exit 1; \
    fi; \
    npm install --global "$1" && npm cache clean --force
# Bubblewrap needs no root. A number, because Kubernetes cannot tell from a name that it is not root.
USER 1000:1000
ENV HOME=/tmp
WORKDIR /tmp
ENTRYPOINT ["tini", "--", "course"]
CMD ["class", "work"]
