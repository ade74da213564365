# Upstream: sample-controller v0.32, controller.go (syncHandler)
design:
  question: >-
    An operator's informer already tells it when an object is deleted, and it could clean up then.
    Why does Kubernetes offer finalizers as well?
  answer: >-
    A deletion event only reaches an operator that's running, and a restarted one lists only the
    objects that still exist. If it's down or crashes during cleanup, things that the garbage
    collector can't remove, such as a directory entry or a cloud database, are left behind. A
    finalizer keeps the object, marked as deleted, so the unfinished work is stored until the
    operator has done it.
  guide:
    full: >-
      They explain that an event can be missed, while a finalizer keeps the object until the cleanup
      is done.
    partial: >-
      They say that finalizers delay deletion for cleanup, but not why the event isn't enough.
    none: >-
      They say that a finalizer is code that the apiserver runs, or that it's needed to delete
      children.
  followUp:
    question: >-
      Someone uninstalls an operator that uses a finalizer, and then deletes a namespace that still
      holds one of its Websites. What happens to the namespace?
    answer: >-
      It stays `Terminating`, because nothing removes the Website's finalizer. Someone has to bring
      the operator back or remove the finalizer by hand.
failure:
  question: >-
    Your request to create a Deployment times out, but it was applied, and your cache doesn't show
    it yet. Show me what keeps the retry from creating a second one. Without that, what would the
    user see?
  answer: >-
    Usually, the name is derived from the Website, so the apiserver rejects the second create and a
    later sync finds the child. Code that uses random names must ask the apiserver for existing
    children first. Without either, the Website gets two Deployments and twice the Pods. If the
    operator only maintains one, the Service could keep sending some visitors to the old image after
    an update.
  guide:
    full: >-
      They show a repeatable name or a direct read, say why the cache can't help, and describe the
      duplicate Pods.
    partial: >-
      They show the right code, but can't say how it stops the duplicate or what the user would see.
    none: >-
      They point only to a check of the cache, or to a flag kept in memory.
  followUp:
    question: >-
      This time, a user created a Deployment long ago with the same name as the Website. How does
      your code know that it isn't the child, and what does it do?
    answer: >-
      That Deployment lacks the Website's label or owner reference, so it's left untouched. The code
      either gives its own Deployment another name or reports `Ready` as `False`.
change:
  question: >-
    The web server now reads its page only at startup, so the Pods must be replaced whenever a
    Website's `html` changes. Where and how would your code change?
  answer: >-
    Put something derived from the page into the Deployment's Pod template, such as a hash in an
    annotation or in the ConfigMap's name. The Deployment controller then rolls out new Pods. Write
    the ConfigMap first, and include the new value when comparing the Deployment. The trap is using
    the current time or a random value, which differs on every sync and causes endless rollouts.
  guide:
    full: >-
      They change the Pod template with a value that only changes when the page does, and say why it
      must be stable.
    partial: >-
      They change the Pod template, but with a value that also changes at other times.
    none: >-
      They delete the Deployment from an event handler, or expect a ConfigMap update to restart
      Pods.
  followUp:
    question: >-
      With your change, a user edits `html` while your operator is down, and changes it back before
      the operator returns. How many rollouts follow, and why?
    answer: >-
      None. The value derived from the page is the same as before, so the Pod template doesn't
      change.
