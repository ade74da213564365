# Upstream: pkg/kubelet/kubelet_pods.go (getPhase) and pkg/kubelet/status/generate.go
# (GeneratePodReadyCondition), Kubernetes v1.32
design:
  question: >-
    A web server's only container crashes every few seconds, yet its Pod's phase is `Running`. Why
    doesn't Kubernetes report `Failed` between the restarts?
  answer: >-
    `Failed` is a promise that nothing in the Pod will run again, and controllers act on it: a
    ReplicaSet replaces the Pod, and a Job counts it. If the kubelet then restarted the container,
    there would be two copies, or a count that can't be undone. Whether the Pod can serve right now
    is a separate question, and the `Ready` condition answers it.
  guide:
    full: >-
      They explain that `Failed` is final because controllers act on it, while this container will
      run again.
    partial: >-
      They say that the container will restart or that `Failed` is final, but not who depends on
      that.
    none: >-
      They say that the policy is `Always`, or that `Running` means that the Pod is healthy.
  followUp:
    question: >-
      That Pod is deleted while its container is waiting after a crash, and the kubelet stops it for
      good. What's its last phase?
    answer: >-
      It's `Failed`, because nothing will restart now and the container's last exit code wasn't 0.
failure:
  question: >-
    Show me where your code keeps the conditions that the kubelet doesn't own. Without that, what
    would happen to a Pod whose readiness gate has just been set by a load balancer's controller?
  answer: >-
    Look in `nextStatus` for old conditions of other types being carried over beside those from
    `ownConditions`. Without that, the kubelet's next status would erase the gate's condition. From
    then on, `podReady` would find it missing and report `False`, although every container is
    healthy. Services would stop sending the Pod traffic, and it would flap if the other controller
    kept setting the gate again.
  guide:
    full: >-
      They find the code, and trace the erased gate to an unready Pod that gets no traffic.
    partial: >-
      They find the code and say that the condition is lost, but not what that does to `Ready`.
    none: >-
      They point only to `podReady`, or say that the kubelet sets the gate itself.
  followUp:
    question: >-
      In your code as it is, a ready Pod's gate turns `False` at 12:05, and `True` again at 12:07,
      just as a container becomes unready. What are the status and `lastTransitionTime` of `Ready`
      now?
    answer: >-
      It's `False`, since 12:05. The reason changes at 12:07, but the status doesn't.
change:
  question: >-
    A regular container can now have its own `restartPolicy`, which overrides the Pod's. Where and
    how would your phase calculation change?
  answer: >-
    In the part of `podPhase` where all containers have stopped, ask of each regular container
    whether it will restart, using its own policy or else the Pod's. If any will, the Pod is
    `Running`. Otherwise, it's `Succeeded` if all succeeded and `Failed` if not. The trap is
    `ended`, which must still override every container's policy, or a deleted Pod might never reach
    a terminal phase.
  guide:
    full: >-
      They decide for each container whether it restarts, report `Running` if any does, and let
      `ended` override that.
    partial: >-
      They decide for each container, but can't combine the answers or forget `ended`.
    none: >-
      They pick one policy for the whole Pod, or treat such containers as sidecars.
  followUp:
    question: >-
      In a `Never` Pod, container `a` has its own `OnFailure` policy and has exited with 0, and `b`
      has no policy and has exited with 1. What's the phase?
    answer: >-
      It's `Failed`. Neither container will restart, and `b` didn't succeed.
