# Runs PostgreSQL and workers on this computer. See docs/workers.md in the course package.
name: course
services:
  database:
    image: postgres:15
    environment:
      POSTGRES_USER: course
      # This becomes part of a URL, so use only letters and digits.
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:?Choose a password of letters and digits}
    ports:
      # Reachable only from this computer. If you remove 127.0.0.1, workers on other computers can connect, and the password
      # is the database's only protection.
      - 127.0.0.1:5432:5432
    volumes:
      - database:/var/lib/postgresql/data
    healthcheck:
      test: pg_isready --host 127.0.0.1 --username course
      interval: 2s
      retries: 30

  worker:
    build: .
    image: course-worker
    environment:
      COURSE_DATABASE: postgres://course:${POSTGRES_PASSWORD}@database/course
    depends_on:
      database:
        condition: service_healthy
    # Lets a running grading job finish before the worker stops.
    stop_grace_period: 1m
    read_only: true
    tmpfs: /tmp
    cap_drop: [ALL]
    security_opt:
      - no-new-privileges:true
      # Bubblewrap creates namespaces and mounts, which Docker's default seccomp profile blocks. This one lifts only that restriction.
      - seccomp=./seccomp.json
      # Docker's AppArmor profile blocks all mounts.
      - apparmor=unconfined
      # Each sandbox mounts its own /proc, which the kernel doesn't allow while Docker masks parts of the container's /proc.
      - systempaths=unconfined

volumes:
  database:
