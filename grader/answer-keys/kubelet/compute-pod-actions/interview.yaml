# Upstream: pkg/kubelet/kuberuntime/kuberuntime_manager.go (computePodActions) and
# kuberuntime_container.go (computeInitContainerActions), Kubernetes v1.32
design:
  question: >-
    The kubelet started these containers itself. Why does it ask the runtime what exists on every
    sync, instead of keeping a record of what it has done and what comes next?
  answer: >-
    A record can be lost or wrong. Containers keep running or crash while the kubelet is down, and
    the kubelet can crash between starting a container and noting that it did. Trusting the record
    would then start a second copy or leave a dead one. Comparing the spec with the actual state
    handles first starts, crashes and reboots with the same code, whatever it missed.
  guide:
    full: >-
      Gives a concrete way that a record and reality could differ, and the wrong action that would
      follow.
    partial: >-
      Says that the kubelet might restart or miss events, but not what it would then do wrong.
    none: >-
      Says that the kubelet reconciles or is level-triggered, without saying why that helps.
  followUp:
    question: >-
      While the kubelet is down, a user changes a running container's image from version 1 to
      version 2 and back. What does the kubelet do with it when it returns?
    answer: >-
      Nothing. The run's hash matches the current spec, and the changes in between don't matter.
failure:
  question: >-
    Show me how your code works out which init container is next. Suppose it picked the first one
    that has no run, and garbage collection had removed some old containers. What could a user see?
  answer: >-
    Look in `countDone` for the check that a regular container has begun, and for the search for the
    last init container that has a run. Without them, a finished init container whose run was
    removed would look as if it had never run. The kubelet would start it again, even beside the
    running app. If it creates tables or resets files, that could destroy live data.
  guide:
    full: >-
      Shows how a later run proves that the earlier ones finished, and traces the bug to a setup
      step that runs again.
    partial: >-
      Finds the code, but can't say why it searches for the last run or what a repeat could do.
    none: >-
      Says that the kubelet remembers its progress, or that an init container would be skipped.
  followUp:
    question: >-
      An `OnFailure` Pod has a working sandbox and three init containers, and the only run left is
      the second one's, which exited with 1. What does your actual code start?
    answer: >-
      The second init container. Its run proves that the first succeeded, but it hasn't succeeded
      itself.
change:
  question: >-
    A Pod with the `Never` policy should now restart a regular container that exits with code 42,
    which means "try again". Which places in your code would have to change, and how?
  answer: >-
    In `compare`, an exited run with code 42 should now start the container, which also keeps the
    Pod from counting as finished. The trap is `startAnew`, which ends any `Never` Pod that has
    already run, so a reboot before the restart would lose the retry. It needs the same exception,
    without restarting the containers that exited with other codes.
  guide:
    full: >-
      Changes `compare`, and sees that `startAnew` also decides whether a `Never` Pod is finished.
    partial: >-
      Changes `compare` correctly, but misses the case where the sandbox is lost.
    none: >-
      Treats the whole Pod as `OnFailure`, or can't say where exit codes are checked.
  followUp:
    question: >-
      With your change, `app` exits with 42, restarts, and then exits with 1. If the only other
      container is a running sidecar, what does your code return?
    answer: >-
      It ends the Pod, which stops the sidecar too. Only the newest run counts, and a sidecar
      doesn't keep a Pod alive.
