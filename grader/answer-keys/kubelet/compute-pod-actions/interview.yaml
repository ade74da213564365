# Upstream: pkg/kubelet/kuberuntime/kuberuntime_manager.go (computePodActions) and
# kuberuntime_container.go (computeInitContainerActions), Kubernetes v1.32
design:
  question: >-
    After a reboot, the kubelet runs an `OnFailure` Pod's init containers again, even though they
    succeeded. But it skips the regular containers that succeeded. Why the difference?
  answer: >-
    An init container prepares the Pod for the containers that follow, and some of that preparation,
    such as network setup, was lost with the sandbox. The kubelet can't tell which, so it runs them
    all again. A regular container that succeeded has finished the Pod's actual work. Nothing is
    waiting for it, and repeating a backup or a payment could do harm.
  guide:
    full: >-
      They say that the setup may have been lost with the sandbox, while finished work mustn't be
      repeated.
    partial: >-
      They give the reason for only one of the two kinds of container.
    none: >-
      They say that the kubelet has forgotten the init containers, or only repeat what `OnFailure`
      means.
  followUp:
    question: >-
      Now all of that Pod's regular containers had succeeded just before the reboot. What does the
      kubelet start?
    answer: >-
      Nothing, not even a sandbox or an init container. The Pod is finished, so there's nothing to
      prepare for.
failure:
  question: >-
    Show me what keeps a sidecar from starting before its turn. A Pod has a slow init container
    `migrate`, then a sidecar `proxy`, then `app`. If `proxy` started right away, what would happen
    over the next few syncs?
  answer: >-
    Look in `computePodActions` for the sidecars being limited to those up to the next init
    container. Without that, `proxy` would start beside `migrate`. On the next sync, `countDone`
    would take the running `proxy` as proof that everything before it had succeeded. So `app` would
    start too, against a half-migrated database, and a failure of `migrate` would never be retried.
  guide:
    full: >-
      They find the limit, and see that the early sidecar makes `migrate` count as done, so `app`
      starts too soon.
    partial: >-
      They find the limit and say that `proxy` runs too early, but think that `app` still waits.
    none: >-
      They can't find the limit, or say that the order doesn't matter for sidecars.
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
    which means "try again". That retry must never be lost. Which places in your code would have to
    change, and how?
  answer: >-
    In `compare`, an exited run with code 42 should now start the container, which also keeps the
    Pod from counting as finished. The trap is `startAnew`, which ends any `Never` Pod that has
    already run, so a reboot before the restart would lose the retry. It needs the same exception,
    without restarting the containers that exited with other codes.
  guide:
    full: >-
      They change `compare`, and see that `startAnew` also decides whether a `Never` Pod is
      finished.
    partial: >-
      They change `compare` correctly, but miss the case where the sandbox is lost.
    none: >-
      They treat the whole Pod as `OnFailure`, or can't say where exit codes are checked.
  followUp:
    question: >-
      With your change, `app` exits with 42, restarts, and then exits with 1. If the only other
      container is a running sidecar, what does your code return?
    answer: >-
      It ends the Pod, which stops the sidecar too. Only the newest run counts, and a sidecar
      doesn't keep a Pod alive.
