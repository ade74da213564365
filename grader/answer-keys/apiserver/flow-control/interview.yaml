# Upstream: apiserver pkg/util/flowcontrol/fairqueuing/queueset/queueset.go, Kubernetes v1.32
design:
  question: >-
    Your code already shares seats fairly between clients. Why does the apiserver need priority
    levels on top of that, instead of treating each node as just one more client?
  answer: >-
    Fairness between flows gives each one an equal part, but there's no limit on the number of
    flows. A workload with a thousand service accounts would get a thousand parts, and a node's part
    would shrink until its lease renewals came too late. A level's portion of the seats depends on
    its shares, however many flows other levels have. Such a flood then only hurts its own level.
  guide:
    full: >-
      They explain that many flows can crowd out one, while a level's portion doesn't depend on the
      number of flows.
    partial: >-
      They say that nodes are more important, but not how fairness between clients could fail them.
    none: >-
      They say that higher levels always go first, or that a single flooding flow would starve the
      nodes.
  followUp:
    question: >-
      There are 12 seats. A level with 100 shares has 50 busy flows, and a level with 20 shares has
      just one, so about how many seats should that one flow hold?
    answer: >-
      About two, because its level has a sixth of the shares. The 50 other flows divide the other
      ten.
failure:
  question: >-
    Show me how your code accounts for requests that hold their seats for a long time. Suppose it
    only counted starts. If one busy level sends one-second lists, and another with equal shares
    sends 10 ms lease renewals, what would happen?
  answer: >-
    Look for levels being compared by seat time, by the seats that they hold right now, or by their
    requests' recent durations. With equal starts, each renewal is paired with a list that takes a
    hundred times as long, so lists fill about 99% of the seats. Renewals then start only as fast as
    lists finish. Their queue overflows, and healthy nodes can be considered dead.
  guide:
    full: >-
      They show what measures seat use in their design, and explain that lists would hold nearly
      every seat and delay renewals.
    partial: >-
      They explain the effect but can't show what prevents it in their code, or the other way
      around.
    none: >-
      They say that equal shares would still give each level half of the seats.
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
