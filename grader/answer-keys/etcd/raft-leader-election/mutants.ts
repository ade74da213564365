import type { Mutant } from '../../../author/mutant.ts';

const canVote = 'const canVote = this.vote === 0 || this.vote === from;';
const upToDate = 'return logTerm > lastTerm || (logTerm === lastTerm && index >= lastIndex);';
const enterNewerTerm = 'if (message.term > this.term) this.#enterTerm(message.term);';
const randomTimeout = 'electionTick + this.#random.intn(electionTick)';
const majority = 'return this.#votes.size > this.config.voters.length / 2;';

const oneLeader =
  'Terms > allows one vote per node and one leader per term, despite network faults and crashes';

/** Common mistakes in leader election, each a single change to the reference solution. */
export const mutants: Mutant[] = [
  {
    name: 'votes-for-everyone-who-asks',
    find: canVote,
    replace: 'const canVote = true;',
    fails: ['Votes > rejects every other candidate in that term (rule 4)', oneLeader],
  },
  {
    name: 'refuses-the-same-candidate-the-second-time',
    find: canVote,
    replace: 'const canVote = this.vote === 0;',
    fails: [
      'Votes > grants its vote to the same candidate again, in case the first response was lost (rule 4)',
      "Votes > doesn't vote for another candidate after restarting right after a vote (rules 1 and 4)",
    ],
  },
  {
    name: 'does-not-note-whom-it-voted-for',
    find: '      this.vote = from;\n',
    replace: '',
    fails: ['Votes > grants its vote to the first candidate that asks (rule 4)'],
  },
  {
    name: 'notes-the-vote-that-it-refuses',
    find: '    if (granted) {\n      this.vote = from;\n      this.#elapsed = 0;\n    }\n',
    replace: '    this.vote = from;\n    if (granted) this.#elapsed = 0;\n',
    fails: ['Votes > rejects every other candidate in that term (rule 4)'],
  },
  {
    name: 'forgets-the-vote-on-restart',
    find: 'this.vote = config.hardState?.vote ?? 0;',
    replace: 'this.vote = 0;',
    fails: [
      'Waiting for a leader > restores its term and vote after a restart, and continues with the next term (rules 1 and 2)',
      "Votes > doesn't vote for another candidate after restarting right after a vote (rules 1 and 4)",
      oneLeader,
    ],
  },
  {
    name: 'forgets-its-vote-for-itself-on-restart',
    find: 'this.vote = config.hardState?.vote ?? 0;',
    replace:
      'const vote = config.hardState?.vote ?? 0;\n    this.vote = vote === config.id ? 0 : vote;',
    fails: [
      'Votes > restarts as a follower after being a candidate, and keeps its vote for itself (rules 1 and 4)',
    ],
  },
  {
    name: 'forgets-the-term-on-restart',
    find: 'this.term = config.hardState?.term ?? 0;',
    replace: 'this.term = 0;',
    fails: [
      'Waiting for a leader > restores its term and vote after a restart, and continues with the next term (rules 1 and 2)',
      oneLeader,
    ],
  },
  {
    name: 'keeps-its-vote-in-a-new-term',
    find: '    this.vote = 0;\n    this.leader = 0;',
    replace: '    this.leader = 0;',
    fails: ['Terms > has a fresh vote in each term (rule 13)'],
  },
  {
    name: 'compares-the-length-of-logs-before-their-last-terms',
    find: upToDate,
    replace: 'return index > lastIndex || (index === lastIndex && logTerm >= lastTerm);',
    fails: [
      'Votes > rejects a candidate whose log is behind, by last term and then length (rule 5)',
    ],
  },
  {
    name: 'compares-only-the-length-of-logs',
    find: upToDate,
    replace: 'return index >= lastIndex;',
    fails: [
      'Votes > rejects a candidate whose log is behind, by last term and then length (rule 5)',
    ],
  },
  {
    name: 'compares-only-the-last-terms-of-logs',
    find: upToDate,
    replace: 'return logTerm >= lastTerm;',
    fails: [
      'Votes > rejects a candidate whose log is behind, by last term and then length (rule 5)',
    ],
  },
  {
    name: 'wants-a-log-that-is-longer-than-its-own',
    find: 'index >= lastIndex',
    replace: 'index > lastIndex',
    fails: [
      'Votes > votes for a candidate whose log is at least as up to date, by last term and then length (rule 5)',
    ],
  },
  {
    name: 'does-not-look-at-the-log',
    find: 'canVote && isUpToDate(request, this.config.log)',
    replace: 'canVote',
    fails: [
      'Votes > rejects a candidate whose log is behind, by last term and then length (rule 5)',
      'Terms > never elects a leader whose log is behind a majority',
      "Terms > doesn't let a returning node with an outdated log win, though it disrupts the others",
    ],
  },
  {
    name: 'waits-afresh-although-it-refuses',
    find: '    if (granted) {\n      this.vote = from;\n      this.#elapsed = 0;\n    }\n',
    replace: '    if (granted) this.vote = from;\n    this.#elapsed = 0;\n',
    fails: ["Votes > doesn't reset the election timer when it rejects a candidate (rules 4 and 6)"],
  },
  {
    name: 'goes-on-waiting-after-a-vote',
    find: '      this.vote = from;\n      this.#elapsed = 0;\n',
    replace: '      this.vote = from;\n',
    fails: ['Votes > resets the election timer when it grants its vote (rule 6)'],
  },
  {
    name: 'goes-on-waiting-when-it-gives-its-vote-again',
    find: '    if (granted) {\n      this.vote = from;\n      this.#elapsed = 0;\n    }\n',
    replace:
      '    if (granted && this.vote === 0) this.#elapsed = 0;\n    if (granted) this.vote = from;\n',
    fails: [
      'Votes > resets the election timer when it votes for the same candidate again (rule 6)',
    ],
  },
  {
    name: 'counts-on-from-its-heartbeats-when-it-steps-down',
    find: `    this.role = 'follower';
    this.term = term;
    this.vote = 0;
    this.leader = 0;
    this.#resetTimeout();`,
    replace: `    if (this.role !== 'leader') this.#resetTimeout();
    this.role = 'follower';
    this.term = term;
    this.vote = 0;
    this.leader = 0;`,
    fails: ['Terms > waits a full timeout after stepping down (rule 13)'],
  },
  {
    name: 'waits-afresh-after-any-message',
    find: '    if (message.term < this.term) return this.#refuseOld(message);',
    replace:
      '    this.#elapsed = 0;\n    if (message.term < this.term) return this.#refuseOld(message);',
    fails: [
      "Winning > doesn't reset the election timer on a vote response, as a follower or a candidate (rules 2 and 9)",
      "Votes > doesn't reset the election timer when it rejects a candidate (rules 4 and 6)",
      "Terms > doesn't reset the election timer on messages from an older term (rule 14)",
    ],
  },
  {
    name: 'draws-its-timeout-once-for-all-elections',
    find: `this.#timeout = ${randomTimeout};`,
    replace: `this.#timeout ||= ${randomTimeout};`,
    fails: ['Waiting for a leader > picks a new timeout for each election (rule 3)'],
  },
  {
    name: 'waits-the-same-time-as-everybody',
    find: randomTimeout,
    replace: 'electionTick',
    fails: [
      'Waiting for a leader > picks a timeout from electionTick up to, but not including, twice that (rule 3)',
    ],
  },
  {
    name: 'may-wait-a-tick-too-long',
    find: randomTimeout,
    replace: 'electionTick + this.#random.intn(electionTick + 1)',
    fails: [
      'Waiting for a leader > picks a timeout from electionTick up to, but not including, twice that (rule 3)',
    ],
  },
  {
    name: 'does-not-use-its-seed',
    find: 'seededRandom(config.seed)',
    replace: 'seededRandom(config.id)',
    fails: [
      'Waiting for a leader > picks the same timeouts for the same seed, and different ones for another seed (rule 3)',
    ],
  },
  {
    name: 'asks-with-the-log-as-it-was-at-the-start',
    find: '    this.#random = seededRandom(config.seed);',
    replace: `    const { lastIndex, lastTerm } = config.log;
    this.config = { ...config, log: { lastIndex, lastTerm } };
    this.#random = seededRandom(config.seed);`,
    fails: [
      'Waiting for a leader > reports the current end of its log in a vote request (rule 2)',
      'Votes > compares against its log as it is when the request arrives (rules 4 and 5)',
    ],
  },
  {
    name: 'sends-to-itself-too',
    find: 'this.config.voters.filter((id) => id !== this.config.id)',
    replace: 'this.config.voters',
    fails: [
      'Waiting for a leader > requests votes from all other nodes when it hears from no leader (rule 2)',
    ],
  },
  {
    name: 'does-not-vote-for-itself',
    find: "    this.role = 'candidate';\n    this.vote = id;\n",
    replace: "    this.role = 'candidate';\n",
    fails: [
      'Votes > rejects other candidates as a candidate, having voted for itself (rule 4)',
      oneLeader,
    ],
  },
  {
    name: 'asks-again-in-the-same-term',
    find: 'this.#enterTerm(this.term + 1);',
    replace: "this.#enterTerm(this.role === 'candidate' ? this.term : this.term + 1);",
    fails: ['Winning > tries again in the next term if nobody responds (rule 9)'],
  },
  {
    name: 'takes-half-of-an-even-cluster-for-a-majority',
    find: majority,
    replace: 'return this.#votes.size >= this.config.voters.length / 2;',
    fails: [
      "Winning > doesn't win with exactly half of the votes (rule 7)",
      'Terms > elects nobody until the next term when two of four nodes split the vote',
    ],
  },
  {
    name: 'wants-a-majority-beside-its-own-vote',
    find: majority,
    replace: 'return this.#votes.size - 1 > this.config.voters.length / 2;',
    fails: [
      'Winning > wins with votes from more than half of all nodes, counting its own (rule 7)',
    ],
  },
  {
    name: 'counts-each-answer-of-the-same-node',
    find: 'this.#votes.add(from);',
    replace: 'this.#votes.add(this.#votes.size + 100);',
    fails: ['Winning > counts repeated responses from one node as one vote (rule 8)'],
  },
  {
    name: 'counts-refusals-as-votes',
    find: "if (this.role !== 'candidate' || reject) return [];",
    replace: "if (this.role !== 'candidate') return [];\n    void reject;",
    fails: [
      'Winning > wins with votes from more than half of all nodes, counting its own (rule 7)',
    ],
  },
  {
    name: 'counts-votes-of-strangers',
    find: 'if (this.config.voters.includes(from)) ',
    replace: '',
    fails: ['Winning > counts only votes from voters (rule 8)'],
  },
  {
    name: 'takes-votes-over-into-the-next-election',
    find: 'this.#votes = new Set([id]);',
    replace: 'this.#votes.add(id);',
    fails: ["Winning > doesn't carry votes over to the next election (rule 9)"],
  },
  {
    name: 'becomes-leader-although-it-follows',
    find: "if (this.role !== 'candidate' || reject) return [];",
    replace: "if (this.role === 'leader' || reject) return [];",
    fails: [
      "Leading and following > doesn't become the leader on late votes once it follows another node (rules 8 and 12)",
    ],
  },
  {
    name: 'wins-again-with-each-late-vote',
    find: "if (this.role !== 'candidate' || reject) return [];",
    replace: "if (this.role === 'follower' || reject) return [];",
    fails: ['Winning > ignores votes that arrive after it has won (rule 8)'],
  },
  {
    name: 'steps-down-when-a-refusal-comes-late',
    find: "if (this.role !== 'candidate' || reject) return [];",
    replace:
      "if (reject && this.role === 'leader') this.role = 'follower';\n    if (this.role !== 'candidate' || reject) return [];",
    fails: ['Winning > ignores a rejection that arrives after it has won (rule 8)'],
  },
  {
    name: 'keeps-quiet-after-its-victory',
    find: '    return this.#sendHeartbeats();\n  }\n\n  #sendHeartbeats',
    replace: '    this.#elapsed = 0;\n    return [];\n  }\n\n  #sendHeartbeats',
    fails: [
      'Winning > becomes the leader on the deciding vote, and tells all other nodes immediately (rule 7)',
    ],
  },
  {
    name: 'sends-heartbeats-at-every-tick',
    find: 'return this.#elapsed < this.config.heartbeatTick ? [] : this.#sendHeartbeats();',
    replace: 'return this.#sendHeartbeats();',
    fails: [
      'Leading and following > sends all other nodes a heartbeat every heartbeatTick ticks (rule 11)',
    ],
  },
  {
    name: 'loses-patience-with-itself',
    find: "if (this.role !== 'leader') return this.#elapsed < this.#timeout ? [] : this.#campaign();",
    replace: `if (this.role !== 'leader' || this.#random.next() < 0.2)
      return this.#elapsed < this.#timeout && this.role !== 'leader' ? [] : this.#campaign();`,
    fails: ['Leading and following > remains the leader however long nobody responds (rule 11)'],
  },
  {
    name: 'stays-candidate-although-another-leads-its-term',
    find: "    this.role = 'follower';\n    this.leader = leader;",
    replace: '    this.leader = leader;',
    fails: [
      'Leading and following > gives up its candidacy and follows on a MsgHeartbeat from its own term',
      'Leading and following > gives up its candidacy and follows on a MsgApp from its own term',
    ],
  },
  {
    name: 'takes-only-heartbeats-for-a-sign-of-life',
    find: "      case 'MsgApp':\n      case 'MsgHeartbeat':\n        return this.#follow",
    replace: "      case 'MsgHeartbeat':\n        return this.#follow",
    fails: [
      'Leading and following > resets the election timer on a MsgApp from the leader',
      'Leading and following > gives up its candidacy and follows on a MsgApp from its own term',
    ],
  },
  {
    name: 'frees-its-vote-when-it-follows',
    find: '    this.leader = leader;\n',
    replace: '    this.leader = leader;\n    this.vote = 0;\n',
    fails: ["Leading and following > doesn't free its vote when it becomes a follower (rule 12)"],
  },
  {
    name: 'does-not-know-whom-it-follows',
    find: '    this.leader = leader;\n',
    replace: '',
    fails: ["Leading and following > learns the leader from a MsgHeartbeat, and doesn't respond"],
  },
  {
    name: 'believes-in-the-leader-of-the-last-term',
    find: '    this.vote = 0;\n    this.leader = 0;',
    replace: '    this.vote = 0;',
    fails: [
      'Leading and following > forgets a leader that goes silent, and requests votes (rule 2)',
    ],
  },
  {
    name: 'ignores-a-newer-term-in-answers',
    find: enterNewerTerm,
    replace: `const asks = ['MsgVote', 'MsgApp', 'MsgHeartbeat'].includes(message.type);
    if (message.term > this.term && !asks) return [];
    ${enterNewerTerm}`,
    fails: ['Terms > becomes a follower in a newer term that it sees in a response (rule 13)'],
  },
  {
    name: 'enters-a-newer-term-only-to-vote-for-it',
    find: enterNewerTerm,
    replace: `if (message.type === 'MsgVote' && message.term > this.term && !isUpToDate(message, this.config.log))
      return this.#refuseOld(message);
    ${enterNewerTerm}`,
    fails: [
      'Terms > adopts a newer term from a vote request even when it rejects the request (rule 13)',
    ],
  },
  {
    name: 'goes-on-leading-in-a-newer-term',
    find: "    this.role = 'follower';\n    this.term = term;",
    replace: "    if (this.role !== 'leader') this.role = 'follower';\n    this.term = term;",
    fails: ['Terms > becomes a follower in a newer term that it sees in a response (rule 13)'],
  },
  {
    name: 'takes-messages-of-any-term-as-present',
    find: '    if (message.term < this.term) return this.#refuseOld(message);\n',
    replace: '',
    fails: [
      'Terms > rejects a candidate from an older term, even one that it voted for in that term (rule 14)',
      'Terms > rejects a leader from an older term, and reports the current term (rule 14)',
      'Terms > ignores responses from an older term (rule 14)',
    ],
  },
  {
    name: 'keeps-silent-towards-the-past',
    find: 'return this.#refuseOld(message);',
    replace: 'return [];',
    fails: [
      'Terms > rejects a candidate from an older term, and reports the current term (rule 14)',
      'Terms > rejects a leader from an older term, and reports the current term (rule 14)',
    ],
  },
  {
    name: 'answers-in-the-term-of-the-question',
    find: 'return this.#refuseOld(message);',
    replace: 'return this.#refuseOld(message).map((old) => ({ ...old, term: message.term }));',
    fails: [
      'Terms > rejects a candidate from an older term, and reports the current term (rule 14)',
    ],
  },
  {
    name: 'waits-for-votes-of-nobody',
    find: '    if (this.#hasWon()) return this.#lead();\n    return this.#toOthers',
    replace: '    return this.#toOthers',
    fails: ['Winning > elects itself in a single-node cluster, and sends nothing (rule 10)'],
  },
  {
    name: 'compares-terms-as-texts',
    find: 'logTerm > lastTerm ||',
    replace: 'String(logTerm) > String(lastTerm) ||',
    fails: ['Votes > compares terms and indexes as numbers, so 9 comes before 10 (rule 5)'],
  },
  {
    name: 'waits-as-long-in-every-cluster',
    find: 'const { electionTick } = this.config;',
    replace: 'const electionTick = 5;',
    fails: ['Waiting for a leader > uses the configured electionTick (rule 3)'],
  },
  {
    name: 'cuts-terms-to-32-bits',
    find: 'this.#enterTerm(this.term + 1)',
    replace: 'this.#enterTerm((this.term + 1) | 0)',
    fails: ['Terms > compares terms as numbers, however many digits they have (rules 13 and 14)'],
  },
  {
    name: 'cuts-the-distance-of-terms-to-32-bits',
    find: 'logTerm > lastTerm ||',
    replace: '((logTerm - lastTerm) | 0) > 0 ||',
    fails: ['Votes > compares terms and indexes as numbers, so 9 comes before 10 (rule 5)'],
  },
  {
    name: 'counts-the-nodes-from-1',
    find: 'if (this.config.voters.includes(from))',
    replace: 'if (from <= this.config.voters.length)',
    fails: ['Winning > supports arbitrary node ids (rules 7 and 8)'],
  },
  {
    name: 'gives-its-vote-to-the-leader-afterwards',
    find: 'this.vote === 0 || this.vote === from',
    replace: 'this.vote === 0 || this.vote === from || this.leader === from',
    fails: ["Leading and following > doesn't free its vote when it becomes a follower (rule 12)"],
  },
  {
    name: 'sends-heartbeats-as-often-in-every-cluster',
    find: 'this.#elapsed < this.config.heartbeatTick',
    replace: 'this.#elapsed < 2',
    fails: ['Leading and following > uses the configured heartbeatTick (rule 11)'],
  },
  {
    name: 'gives-up-its-own-vote-for-a-longer-log',
    find: 'this.vote === 0 || this.vote === from',
    replace: 'this.vote === 0 || this.vote === from || request.index > this.config.log.lastIndex',
    fails: ['Votes > rejects other candidates as a candidate, having voted for itself (rule 4)'],
  },
  {
    name: 'ignores-the-newer-term-of-a-refused-append',
    find: 'if (message.term > this.term)',
    replace: "if (message.term > this.term && !(message.type === 'MsgAppResp' && message.reject))",
    fails: ['Terms > becomes a follower in a newer term that it sees in a response (rule 13)'],
  },
  {
    name: 'counts-votes-as-bits',
    find: 'return this.#votes.size >',
    replace: 'return new Set([...this.#votes].map((id) => 1 << id)).size >',
    fails: ['Winning > counts a node with a long id as a separate voter (rule 7)'],
  },
  {
    name: 'cuts-its-vote-to-32-bits',
    find: '      this.vote = from;',
    replace: '      this.vote = from | 0;',
    fails: [
      'Votes > keeps a vote for a node with a long id intact, even after a restart (rules 1 and 4)',
    ],
  },
  {
    name: 'cuts-a-saved-vote-to-32-bits',
    find: 'config.hardState?.vote ?? 0',
    replace: '(config.hardState?.vote ?? 0) | 0',
    fails: [
      'Votes > keeps a vote for a node with a long id intact, even after a restart (rules 1 and 4)',
    ],
  },
  {
    name: 'tells-the-longest-log-that-it-ever-had',
    find: "    return this.#toOthers({ type: 'MsgVote', index: log.lastIndex, logTerm: log.lastTerm });\n  }\n",
    replace:
      "    this.#longest = Math.max(this.#longest, log.lastIndex);\n    return this.#toOthers({ type: 'MsgVote', index: this.#longest, logTerm: log.lastTerm });\n  }\n  #longest = 0;\n",
    fails: ['Waiting for a leader > reports the current end of its log in a vote request (rule 2)'],
  },
  {
    name: 'limits-the-ticks-between-heartbeats',
    find: 'this.#elapsed < this.config.heartbeatTick',
    replace: 'this.#elapsed < Math.min(this.config.heartbeatTick, 5)',
    fails: [
      'Leading and following > supports a large heartbeatTick, over half of electionTick (rule 11)',
    ],
  },
  {
    name: 'steps-down-after-100-ticks',
    find: '  tick(): Message[] {\n',
    replace:
      "  #led = 0;\n  tick(): Message[] {\n    if (this.role === 'leader' && ++this.#led > 100) this.role = 'follower';\n",
    fails: ['Leading and following > remains the leader however long nobody responds (rule 11)'],
  },
  {
    name: 'does-not-follow-a-leader-that-is-ahead',
    find: "      case 'MsgApp':\n      case 'MsgHeartbeat':\n",
    replace:
      "      case 'MsgApp':\n        return message.index > this.config.log.lastIndex ? [] : this.#follow(message.from);\n      case 'MsgHeartbeat':\n",
    fails: ["Leading and following > learns the leader from a MsgApp, and doesn't respond"],
  },
  {
    name: 'looks-at-its-log-only-for-the-first-request',
    find: '  #answerVote(request: MsgVote): Message {\n    const { from } = request;\n    const canVote = this.vote === 0 || this.vote === from;\n    const granted = canVote && isUpToDate(request, this.config.log);',
    replace:
      '  #end?: LogEnd;\n  #answerVote(request: MsgVote): Message {\n    const { from } = request;\n    const canVote = this.vote === 0 || this.vote === from;\n    this.#end ??= { lastIndex: this.config.log.lastIndex, lastTerm: this.config.log.lastTerm };\n    const granted = canVote && isUpToDate(request, this.#end);',
    fails: ['Votes > compares against its log as it is when the request arrives (rules 4 and 5)'],
  },
  {
    name: 'gives-up-after-100-elections',
    find: '  #campaign(): Message[] {\n',
    replace:
      '  #elections = 0;\n  #campaign(): Message[] {\n    if (++this.#elections > 100) return [];\n',
    fails: ['Winning > never stops starting new elections as a candidate (rule 9)'],
  },
  {
    name: 'ignores-a-term-that-is-far-ahead',
    find: '    if (message.term > this.term) this',
    replace:
      '    if (message.term > this.term + 100) return [];\n    if (message.term > this.term) this',
    fails: ['Terms > jumps to the current term after missing many terms (rule 13)'],
  },
];
