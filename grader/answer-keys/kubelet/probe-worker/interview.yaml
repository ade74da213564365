# Upstream: pkg/kubelet/prober/worker.go (doProbe), Kubernetes v1.32
design:
  question: >-
    Why does Kubernetes have both a liveness and a readiness probe, instead of one health check that
    stops the traffic and restarts the container?
  answer: >-
    A restart only helps when the process itself is stuck. A server that's overloaded or has lost
    its database should get no traffic for a while, but killing it fixes nothing. With one check, a
    slow database would restart every server at once, and their startup would load it even more.
    Withholding traffic is cheap and easy to undo, while a kill isn't.
  guide:
    full: >-
      Gives a case where a container should lose traffic but not be killed, and says what harm
      restarts would do.
    partial: >-
      Says what each probe does, but gives no case where one check would do harm.
    none: >-
      Mixes up the two probes, or says that readiness only matters during startup.
  followUp:
    question: >-
      A container's only probe is a startup probe that checks the database. What does the kubelet do
      if the database goes down an hour after that probe has passed?
    answer: >-
      Nothing. The startup probe has stopped for this container, so it keeps running and stays
      ready.
failure:
  question: >-
    Show me where your code keeps a liveness worker from probing before the container has started. A
    server takes two minutes to start, and has a generous startup probe and a default liveness
    probe. Without that check, what would its owner see?
  answer: >-
    Look in `tick` for the test of `status.started`, which lets only the startup worker probe until
    it's true. Without it, the liveness probe would fail three times in about half a minute, and the
    kubelet would kill the server while it was still starting. Every new container would be killed
    the same way. The Pod would never become ready, and its restart count would keep climbing.
  guide:
    full: >-
      Finds the check of `started`, and traces its loss to a restart loop in which the server never
      comes up.
    partial: >-
      Finds the check and says that the probe fails or kills the container, but not that it repeats.
    none: >-
      Points to `initialDelaySeconds`, or says that the Pod would only be ready later.
  followUp:
    question: >-
      In your code as it is, that server later hangs, fails its liveness probe and is restarted. On
      the first tick with the new, running container, what's the liveness result, and does the
      worker probe?
    answer: >-
      The result is `success`, and it doesn't probe. The new ID ends the hold, but the new container
      has to pass its startup probe first.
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
      Uses a separate counter that real answers reset, and applies it only to readiness.
    partial: >-
      Counts the errors, but never resets the count or applies it to every type of probe.
    none: >-
      Treats every error as a failed attempt, or can't find where errors are handled.
  followUp:
    question: >-
      With your change, a ready container's next attempts are a failure, four errors, a failure and
      four more errors. With a `failureThreshold` of 3, what's the result?
    answer: >-
      Still `success`. There have only been two failures, and never five errors in a row.
