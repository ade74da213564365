# Upstream: pkg/kubelet/logs/container_log_manager.go (rotateLog) and
# staging/src/k8s.io/cri-client/pkg/logs/logs.go (parseCRILog), Kubernetes v1.32
design:
  question: >-
    When the store rejects lines, why does the collector stop reading, instead of carrying on and
    keeping the lines in memory until the store is back?
  answer: >-
    The lines are already in files on the node, so those files can be the buffer, and the checkpoint
    marks where to resume. A queue in memory would grow for as long as the outage lasts, until the
    collector ran out of memory and crashed, losing the queue anyway. Stopping takes almost no
    memory, and it doesn't slow the containers down.
  guide:
    full: >-
      They say that the files already hold the lines, while a queue in memory would grow until a
      crash.
    partial: They mention running out of memory, but not why it's safe to stop reading.
    none: They only call it backpressure, or say that it makes the containers stop writing.
  followUp:
    question: >-
      The store is down for a whole day, while a container on a real node logs heavily. Does every
      line arrive once the store is back?
    answer: >-
      No. Rotation deletes old files without waiting for the collector, which can only resume at the
      oldest remaining file and count a gap.
failure:
  question: >-
    Show me where your code decides that it's safe to save a checkpoint. If it saved before calling
    `send`, how could that affect someone who searches the logs later?
  answer: >-
    Look in `collect`, or its helper, for `save` coming after `send` and being skipped when `send`
    returns false. In the opposite order, the checkpoint moves past lines that the store doesn't
    have yet. If the collector crashes in between, or the store rejects the batch, those lines are
    never read again. The log has a hole, with no error, and `gaps` doesn't count it.
  guide:
    full: >-
      They show the order, and explain that a crash or a rejected batch silently loses lines for
      good.
    partial: They show the order and say that lines get lost, but can't say when or why.
    none: They say that lines would be duplicated, or only that a test fails.
  followUp:
    question: >-
      With your real code, a read contains only the first piece of a long line. You send nothing,
      save the checkpoint and crash, so is that piece lost?
    answer: >-
      No. It's saved in the checkpoint's `waiting`, and the restarted collector joins it to the rest
      of the line.
change:
  question: >-
    The store can now ignore a line if it has already seen that line's ID. How would you give lines
    IDs, so that a crash no longer causes duplicates?
  answer: >-
    A line must get the same ID when it's read again, and no other line may share it. In `collect`,
    work out each piece's position, and use the file's `id` plus the position of the piece that ends
    the line. A per-log counter saved in the checkpoint works too. The trap is a random ID or a
    counter kept in memory, which changes after a restart.
  guide:
    full: >-
      Their ID is unique to the line and comes out the same after a restart, and they can say why.
    partial: Their ID is repeatable, but different lines can share it, as with a hash of the text.
    none: They use a random ID or the time of sending, or save the checkpoint first.
  followUp:
    question: >-
      Suppose the ID is the file's `id` plus a position. The file is truncated, keeps its `id` and
      fills up again, so what can go wrong?
    answer: >-
      A new line can land on an old line's position and get the same ID. The store then discards it
      as a duplicate, and it's lost.
