# Upstream: apiserver pkg/util/flowcontrol/fairqueuing/queueset/queueset.go, Kubernetes v1.32
design:
  question: >-
    Node heartbeats matter more than most other requests. Why does the apiserver give each priority
    level a share of the seats, instead of always serving the most important level first?
  answer: >-
    Important clients can flood the apiserver too, through a bug or because thousands of nodes
    reconnect at once. With strict priority, every lower level would then get nothing, so
    controllers and ordinary users would stall. Shares guarantee each level some capacity, whoever
    is flooding. Little is wasted, because a busy level can borrow seats that others aren't using.
  guide:
    full: >-
      They explain that a flood in a high level would starve all the others, while shares guarantee
      each level some seats.
    partial: >-
      They say that lower levels need a turn too, but not when they'd be shut out.
    none: >-
      They only say that it's fairer, or that the level with the most shares goes first.
  followUp:
    question: >-
      Two busy levels have equal shares, but one's requests take 100 ms and the other's take 10 ms.
      How should their numbers of started requests compare?
    answer: >-
      The level with the short requests starts about ten times as many, because shares divide seat
      time rather than requests.
failure:
  question: >-
    Show me what keeps a level from saving up credit while it's idle. Suppose your code just served
    the level with the least total seat time per share. What would other clients see when a level
    that was idle for an hour starts flooding?
  answer: >-
    Look for usage that's reset, capped or raised to match the active levels, or for a choice that
    ignores the distant past, such as by running requests or by weighted lottery. With plain totals,
    the idle level is far behind, so it wins every free seat until it catches up. Meanwhile, the
    other levels' queues fill, their clients get 429s, and nodes can miss their lease renewals.
  guide:
    full: >-
      They show how their design forgets history, and explain that the returning level would take
      every seat while others stall.
    partial: >-
      They explain the starvation, but can't show what prevents it in their own code, or the other
      way around.
    none: >-
      They say that the shares or the queue limits would prevent it.
  followUp:
    question: >-
      One busy level has had every seat for an hour, because nobody else wanted one. How does your
      actual code divide the seats when a second level with equal shares gets busy too?
    answer: >-
      About evenly, as soon as the running requests finish. The first level isn't penalized for
      using seats that nobody else wanted.
change:
  question: >-
    Clients sometimes hang up while their request is waiting. Suppose you add `cancel(id)`, which
    withdraws a waiting request. What would it have to update in your data structures?
  answer: >-
    It has to find the request from its id, by searching or with a new map, remove it from its
    queue, and lower any waiting counts for its flow and level. If that empties the flow, the flow
    must leave the rotation and its state must go. The trap is treating it like `finish`: a waiting
    request holds no seat, so nothing starts and no seat time is charged.
  guide:
    full: >-
      They name their own queues and counts, clean up a flow that becomes empty, and free no seat.
    partial: >-
      They remove the request from its queue, but overlook a count or the empty flow.
    none: >-
      They call `finish`, or can't say where a waiting request is stored.
  followUp:
    question: >-
      Suppose `cancel` only marked a request, so that it's skipped when its turn comes. If all seats
      are busy and a level is full of marked requests, what could go wrong when a live one arrives?
    answer: >-
      It could get a 429 although nobody is really waiting, because the canceled requests still
      count toward the limits.
