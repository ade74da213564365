# Upstream: pkg/kubelet/logs/container_log_manager.go (rotateLog) and
# staging/src/k8s.io/cri-client/pkg/logs/logs.go (parseCRILog), Kubernetes v1.32
design:
  question: >-
    When a log collector has read only the first piece of a long line, it sets that piece aside and
    moves on. The piece is still in the file, so why not stop in front of it and read it again
    later?
  answer: >-
    Both streams share one file and one position, so complete lines from the other stream can follow
    that piece. If the position stayed in front of it, the collector would either send those lines
    again on every read, or hold them back until the long line ended, which might be never. Real
    collectors keep the piece in memory, while this one saves it in the checkpoint.
  guide:
    full: >-
      They explain that the other stream's lines after the piece would be repeated or held up.
    partial: >-
      They only say that it saves reading the piece again.
    none: >-
      They say that the piece would be lost, or confuse it with text that has no newline yet.
  followUp:
    question: >-
      A read returns a `stdout` piece tagged `P`, a full `stderr` line, and then some text with no
      newline yet. What does your code do with each of the three?
    answer: >-
      The piece goes into the checkpoint's `waiting`, and the `stderr` line is sent. The last text
      stays in the file, and the saved position is just before it.
failure:
  question: >-
    Show me how your code works out the position that it saves. Suppose it still sent only complete
    lines, but saved the end of everything that it had read. What would someone find in the store?
  answer: >-
    Look for the position advancing only to just past the last newline. A read can end in the middle
    of a line, and that first part would be skipped for good. The next read would start with the
    rest, which `parseLine` treats as malformed. The store would get a fragment with no time,
    labeled `stdout` even if it was an error, and `gaps` wouldn't count the loss.
  guide:
    full: >-
      They find the calculation, and trace both parts of a split line: one is lost, and the other
      arrives as a malformed line.
    partial: >-
      They find the calculation and say that text is lost, but not what happens to the rest of the
      line.
    none: >-
      They say that lines would be duplicated, or that `waiting` would hold the first part.
  followUp:
    question: >-
      Your actual code sends three lines and crashes just before it saves. The container writes two
      more. How many lines are in the store once the collector has caught up?
    answer: >-
      Eight. The checkpoint hadn't moved, so the first three are sent again along with the new two.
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
      fills up again. What can go wrong?
    answer: >-
      A new line can land on an old line's position and get the same ID. The store then discards it
      as a duplicate, and it's lost.
