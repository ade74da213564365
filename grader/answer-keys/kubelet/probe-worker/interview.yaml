# Upstream: pkg/kubelet/prober/worker.go (doProbe), Kubernetes v1.32
design:
  question: >-
    Once a Pod is being deleted, its liveness worker reports success and stops, but its readiness
    worker keeps probing. Why are they treated differently?
  answer: >-
    A server that's shutting down is expected to stop responding. A liveness failure would have the
    kubelet kill or restart a container that's meant to finish its work and exit. But the shutdown
    can take a while, and whether the container can still take requests keeps changing during that
    time. A readiness result only steers traffic and kills nothing, so it's still useful and does no
    harm.
  guide:
    full: >-
      They say that liveness would kill a container that's meant to exit, while readiness still
      matters for traffic.
    partial: >-
      They give the reason for only one of the two workers.
    none: >-
      They only say what each probe is for, or that the container has already stopped.
  followUp:
    question: >-
      A container's only probe is a startup probe that checks the database. What does the kubelet do
      if the database goes down an hour after that probe has passed?
    answer: >-
      Nothing. The startup probe has stopped for this container, so it keeps running and stays
      ready.
failure:
  question: >-
    Show me where your code ends a worker's hold. Suppose a hold never ended, and a healthy
    container with all three probes crashed once and was restarted. What would its owner see from
    then on?
  answer: >-
    Look in `tick` or a helper for the hold being cleared when the container ID changes. The startup
    worker has been on hold since the first container started, so it would never probe the new one.
    That container would never count as started, so the other two workers wouldn't probe it either.
    It would keep running, but never become ready or get traffic, and nothing would restart it.
  guide:
    full: >-
      They find the code, and trace the startup worker's hold to a container that runs but never
      becomes ready.
    partial: >-
      They find the code and say that probing stops, but not which worker is on hold or what that
      does to `ready`.
    none: >-
      They say that the container would be killed in a loop, or that a crash puts the liveness
      worker on hold.
  followUp:
    question: >-
      With that same bug, the container has only a liveness and a readiness probe. What does its
      owner see after the crash?
    answer: >-
      A normal recovery. Neither worker was on hold, because only failed attempts put a liveness
      worker there.
change:
  question: >-
    Today, a container stays ready even if its probe can never be run. Now five probe errors in a
    row should turn a readiness result into `failure`. Where and how would your code change?
  answer: >-
    Where `ask` throws, count the errors in a new field, and reset it on any real answer or a new
    container. At five, a readiness worker sets its result to `failure`. The trap is counting errors
    in the existing streak. That would mix them with real failures, and in a liveness worker it
    would kill healthy containers because the runtime has a problem.
  guide:
    full: >-
      They use a separate counter that real answers reset, and apply it only to readiness.
    partial: >-
      They count the errors, but never reset the count or apply it to every type of probe.
    none: >-
      They treat every error as a failed attempt, or can't find where errors are handled.
  followUp:
    question: >-
      With your change, a ready container's next attempts are a failure, four errors, a failure and
      four more errors. With a `failureThreshold` of 3, what's the result?
    answer: >-
      Still `success`. There have only been two failures, and never five errors in a row.
