#!/usr/bin/env bash
# Builds the real images that test/e2e/cluster/loaded-images/ runs, from this system's packages and
# without a registry. Needs root. With --nightly, also builds the ones that contain a whole Debian.
set -euo pipefail
export DEBIAN_FRONTEND=noninteractive
archives=/usr/local/share/course-test-images
apt-get install -y -qq --no-install-recommends buildah podman uidmap skopeo umoci >/dev/null

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
chown _apt "$work"
cd "$work"
mkdir context
install -d -m 755 "$archives"

builder() { buildah --root "$work/storage" --runroot "$work/run" --storage-driver "$driver" "$@"; }
# Overlays are much faster, but they don't work on top of another overlay, as in a container.
driver=overlay
builder images >/dev/null 2>&1 || { rm -rf storage run && driver=vfs; }

# Builds the Dockerfile on stdin. Takes the image's name, then options for buildah.
build() {
  builder build -q --format docker --pull-never --layers --isolation chroot -t "$@" -f - context >/dev/null
}

# Saves an image such as shop:1 as shop-1.tar. Takes its name and a format.
save() {
  builder push -q "localhost/$1" "$2:$work/saved.tar:docker.io/library/$1"
  install -m 644 saved.tar "$archives/${1/:/-}.tar"
  rm saved.tar
}

unpack_package() { apt-get download -qq "$1" && dpkg-deb -x "$1"_*.deb "$1"; }

# Extract only the program, because installing the package would start a registry.
if ! command -v docker-registry >/dev/null; then
  unpack_package docker-registry
  install -m 755 docker-registry/usr/bin/docker-registry /usr/local/bin/
fi

unpack_package busybox-static
cp "$(find busybox-static -type f -name busybox -path '*/bin/*')" context/
# test/oracle/containers/ packs its own images.
install -m 755 context/busybox "$archives/"
# Debian's busybox can't receive UDP. This netcat can, and it's also linked dynamically.
unpack_package netcat-traditional
install -D "$(find netcat-traditional -type f -name nc.traditional)" context/netcat/bin/netcat
ldd context/netcat/bin/netcat | grep -o '/[^ ]*' | xargs -I{} install -D {} context/netcat{}
# The later layers delete, replace and link files of the earlier ones.
for version in 1 2; do
  build "shop:$version" --build-arg "version=v$version" <<'END'
FROM scratch
COPY busybox /bin/busybox
RUN ["/bin/busybox", "--install", "-s", "/bin"]
COPY netcat /
RUN mkdir -p /www /srv/static /srv/was-directory /srv/empty /run /var && mkdir -m 1777 /tmp && \
  echo root:x:0:0::/root:/bin/sh >/etc/passwd && echo app:x:1000:1000::/srv:/bin/sh >>/etc/passwd && \
  ln -s /run /var/run && cd /srv && echo hunter2 >password && echo old >static/old && \
  touch was-file was-directory/file && echo first >motd
RUN cd /srv && rm -r password static was-file was-directory && mkdir static was-file && \
  echo new >static/new && ln static/new hard && ln -s /srv/static/new soft && ln -s nowhere dangling && \
  touch was-directory was-file/file "$(seq -s - 60)" 'sp ace é' && echo second >motd && chmod 640 motd && \
  echo true >setuid && chmod 4755 setuid && mkdir -m 555 read-only
ARG version
RUN echo "$version" >/www/version
WORKDIR /www
EXPOSE 8080
STOPSIGNAL SIGUSR1
ENTRYPOINT ["/bin/sh", "-c"]
CMD ["trap 'echo stopped by USR1; exit' USR1; hostname >name; httpd -f -p 8080 & echo serving $(cat version); wait"]
END
done
save shop:1 docker-archive
save shop:2 oci-archive
[ "${1:-}" = --nightly ] || exit 0

apt-get install -y -qq --no-install-recommends mmdebstrap musl-tools >/dev/null
cat >resolve.c <<'END'
#include <arpa/inet.h>
#include <netdb.h>
#include <stdio.h>
#include <unistd.h>
int main(int count, char **args) {
  struct addrinfo *found, hints = {.ai_family = AF_INET};
  if (getaddrinfo(args[1], NULL, &hints, &found)) return 1;
  printf("%d %s\n", getuid(), inet_ntoa(((struct sockaddr_in *)found->ai_addr)->sin_addr));
}
END
musl-gcc resolve.c -o context/resolve
cp -L /lib/ld-musl-*.so.1 context/
build musl:1 <<'END'
FROM scratch
COPY ld-musl-*.so.1 /lib/
COPY resolve /
USER 65532:65532
ENTRYPOINT ["/resolve"]
END
save musl:1 oci-archive

# One base with every program is much quicker to build than one for each image.
cat /etc/apt/sources.list.d/{debian,ubuntu}.sources /dev/null >system.sources 2>/dev/null || true
sources=system.sources
[ -s "$sources" ] || sources=/etc/apt/sources.list
mmdebstrap -q --variant=essential --include=nginx,postgresql,gosu,python3 \
  --dpkgopt='path-exclude=/usr/share/doc/*' --dpkgopt='path-exclude=/usr/share/man/*' \
  --essential-hook='mkdir "$1/etc/postgresql-common" && echo create_main_cluster = false >"$1/etc/postgresql-common/createcluster.conf"' \
  "$(. /etc/os-release && echo "$VERSION_CODENAME")" context/base.tar "$sources"
build base:1 <<'END'
FROM scratch
ADD base.tar /
END

# Its master process starts as root, changes the owner of its directories, and gives up root in its workers.
build real-nginx:1 <<'END'
FROM localhost/base:1
RUN ln -sf /dev/stdout /var/log/nginx/access.log && ln -sf /dev/stderr /var/log/nginx/error.log
EXPOSE 80
STOPSIGNAL SIGQUIT
CMD ["nginx", "-g", "daemon off;"]
END

# Like the official image's script, this one starts as root and runs itself again as the server's user.
cat >context/entrypoint.sh <<'END'
#!/bin/sh
set -e
mkdir -p "$PGDATA"
if [ "$(id -u)" = 0 ]; then
  chown -R postgres "$PGDATA" /var/run/postgresql
  exec gosu postgres "$0" "$@"
fi
if [ ! -s "$PGDATA/PG_VERSION" ]; then
  initdb --auth trust --no-sync
  echo 'host all all all trust' >>"$PGDATA/pg_hba.conf"
fi
exec "$@"
END
chmod +x context/entrypoint.sh
build real-postgres:1 <<'END'
FROM localhost/base:1
RUN ln -s /usr/lib/postgresql/*/bin/* /usr/local/bin/ && install -d -o postgres /var/run/postgresql
ENV PGDATA=/var/lib/postgresql/data/files
COPY entrypoint.sh /usr/local/bin/
EXPOSE 5432
STOPSIGNAL SIGINT
ENTRYPOINT ["entrypoint.sh"]
CMD ["postgres", "-c", "listen_addresses=*"]
END

cat >context/app.py <<'END'
import http.server, os, socket, threading

def echo():
    server = socket.socket(type=socket.SOCK_DGRAM)
    server.bind(('', 8000))
    while True:
        server.sendto(*server.recvfrom(100))

class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(f'{os.getuid()} {os.getcwd()} {os.environ["HOME"]}'.encode())

threading.Thread(target=echo).start()
http.server.ThreadingHTTPServer(('', 8000), Handler).serve_forever()
END
build python-app:1 <<'END'
FROM localhost/base:1
RUN useradd --uid 1000 --create-home app
COPY app.py /app/
USER app
WORKDIR /app
EXPOSE 8000 8000/udp
CMD ["python3", "app.py"]
END
for name in real-nginx:1 real-postgres:1 python-app:1; do save "$name" docker-archive; done
