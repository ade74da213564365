// Runs the learner's controller behind the proxy, and gives the trials the means to attack it.
import { setTimeout } from 'node:timers/promises';
import type { Stored } from 'course/kit';
import { t } from '../../../text/messages.ts';
import { FairClock } from './clock.ts';
import type { Controller, ControllerHost } from './controller-process.ts';
import type { Faults, Play } from './faults.ts';
import { type Call, FaultProxy, type Outcome } from './proxy.ts';
import type { Rule } from './rules.ts';
import { type Look, Shop, type Upstream } from './shop.ts';
import { Startup } from './startup.ts';
import { Timeline } from './timeline.ts';

/** folder/README.md states each of these. */
const limits = {
  startSeconds: 60,
  stuckSeconds: 10,
  /** A controller with many busy threads would otherwise slow down the judge, and so its clock. */
  cpuSeconds: 60,
  changes: 40,
  exits: 5,
  openRequests: 200,
  requests: 2000,
};
const pollMs = 10;
/** The garbage collector also changes Secrets, and no request of the controller's shows that. */
const lookIntervalMs = 250;
const restMs = 500;
/** A controller that polls never rests, so it gets this many turns. */
const maxRests = 4;

/** A trial's hint only explains a controller that broke a rule, or that is `stuck`. */
export class TrialFailure extends Error {
  constructor(
    message: string,
    readonly kind: Rule | 'violation' | 'stuck' | 'process',
  ) {
    super(message);
  }
}

export class Judge {
  readonly proxy: FaultProxy;
  readonly shop: Shop;
  readonly timeline = new Timeline();
  faults: Faults = {};
  /** Whether the current trial has done what it's about. */
  hasInjected = false;
  /** Where a sweep has injected its fault into the current play. */
  play: Play | undefined;
  /** Called after each play of a sweep. */
  onPlayed = (): void => {};
  /** Everything that the controller has done so far. */
  readonly counts = { requests: 0, changes: 0, starts: 0 };
  #process: Controller | undefined;
  readonly #clock = new FairClock();
  /** Set from the controller's start until it's up. */
  #startup: Startup | undefined;
  /** What has happened since it last changed something, or the course did. */
  #idle = { since: 0, cpuMs: 0, requests: 0, exits: 0 };
  #lookedAt = 0;
  #failure: Error | undefined;

  constructor(
    upstream: Upstream,
    private readonly host: ControllerHost,
    private readonly signal: AbortSignal,
  ) {
    this.shop = new Shop(upstream, signal);
    this.proxy = new FaultProxy(upstream, {
      onRequest: (openRequests) => this.#countRequest(openRequests),
      onRead: (call, outcome) => {
        if (this.#startup?.addRead(call)) this.#endStartup();
        const isRoutine = outcome.code < 400 || (call.verb === 'GET' && outcome.code === 404);
        if (!isRoutine || call.verb === 'WATCH') this.#record(call, outcome);
      },
      beforeRequest: (call) => this.#beforeRequest(call),
      afterWrite: (call, outcome) => this.#afterWrite(call, outcome),
    });
  }

  get isRunning(): boolean {
    return this.#process !== undefined;
  }

  start(): void {
    const kubeconfig = this.proxy.createKubeconfig();
    const onOutput = (text: string) => this.timeline.addOutput(text);
    const started = this.host.start(kubeconfig, onOutput);
    this.#process = started;
    this.#clock.track(started.pid);
    this.#startup = new Startup(this.#clock.now());
    this.counts.starts++;
    void started.ended.then((code) => this.#process === started && this.#restart(code));
  }

  /** Ends the controller and all its children. */
  async stop(): Promise<void> {
    const stopped = this.#process;
    this.#process = undefined;
    this.#clock.track(undefined);
    this.proxy.revokeToken();
    await stopped?.stop();
  }

  /** Records something that the course does to the controller. */
  inject(text: string): void {
    if (this.#failure) return;
    this.hasInjected = true;
    this.timeline.addAction(text);
    this.#markProgress();
  }

  fail(message: string, kind: TrialFailure['kind'] = 'violation'): void {
    this.#failure ??= new TrialFailure(message, kind);
    // What it did after that would only push the cause out of the timeline.
    this.proxy.revokeToken();
  }

  /** Makes a write of the course's own. The caller must have the proxy's turn. */
  async write(text: string, method: string, path: string, body?: object): Promise<void> {
    if (this.#failure) return;
    this.timeline.addAction(text);
    await this.shop.request(method, path, body);
    await this.#look();
    this.#markProgress();
  }

  /** Waits until the controller has done its work, or `isOver`. Only a failure takes time. */
  async settle(isOver: () => boolean = () => false): Promise<void> {
    const maxChanges = this.counts.changes + limits.changes;
    await this.waitUntil(() => {
      const unfinished = this.shop.findUnfinished();
      if (!unfinished || isOver()) return true;
      if (this.counts.changes > maxChanges)
        this.fail(
          t('{unfinished} Your controller made {changes} changes without finishing.', {
            unfinished,
            changes: limits.changes,
          }),
        );
      else if (!this.#startup) this.#checkIdle(unfinished);
      return false;
    });
  }

  /** Waits for a pause in its requests. The echo of its last write would wake even a deaf one. */
  async rest(pauseMs = restMs): Promise<void> {
    for (let turn = 0, seen = -1; turn < maxRests && seen !== this.counts.requests; turn++) {
      seen = this.counts.requests;
      await this.waitUntil(() => false, pauseMs);
    }
  }

  /** Rejects as soon as the trial has failed. */
  async waitUntil(isDone: () => boolean, maxMs = Infinity): Promise<void> {
    for (const endsAt = this.#clock.now() + maxMs; ; await setTimeout(pollMs)) {
      await this.proxy.inTurn(() => this.#checkProcess());
      this.signal.throwIfAborted();
      if (this.#failure) throw this.#failure;
      if (isDone() || this.#clock.now() >= endsAt) return;
    }
  }

  #checkIdle(unfinished: string): void {
    if (this.#clock.now() - this.#idle.since > limits.stuckSeconds * 1000)
      this.fail(
        t('{unfinished} Your controller changed nothing for {seconds} seconds.', {
          unfinished,
          seconds: limits.stuckSeconds,
        }),
        'stuck',
      );
    else if (this.#clock.cpuMs - this.#idle.cpuMs > limits.cpuSeconds * 1000)
      this.fail(
        t('Your controller used {seconds} seconds of CPU time without changing anything.', {
          seconds: limits.cpuSeconds,
        }),
        'process',
      );
  }

  #checkStartup(): void {
    const seconds = limits.startSeconds;
    if (!this.isRunning || !this.#startup) return;
    if (this.#clock.now() - this.#startup.at <= seconds * 1000) return;
    if (this.#startup.hasSentRequest) this.#endStartup();
    else
      this.fail(
        t('Your controller sent no request within {seconds} seconds. Does it use `KUBECONFIG`?', {
          seconds,
        }),
        'process',
      );
  }

  /** The time that it takes to start doesn't count as being stuck. */
  #endStartup(): void {
    if (!this.#startup) return;
    this.#startup = undefined;
    this.#idle = { ...this.#idle, since: this.#clock.now(), cpuMs: this.#clock.cpuMs };
  }

  async #checkProcess(): Promise<void> {
    this.#checkStartup();
    if (performance.now() - this.#lookedAt < lookIntervalMs) return;
    if ((await this.#look()).hasKeyChanged)
      this.#failure = new TrialFailure(
        t('Another program changed the Key. If you started your controller yourself, stop it.'),
        'process',
      );
  }

  async #look(written?: Stored): Promise<Look> {
    const look = await this.shop.look(written);
    this.#lookedAt = performance.now();
    if (look.violation) this.fail(look.violation.message, look.violation.rule);
    return look;
  }

  async #beforeRequest(call: Call): Promise<boolean> {
    if (!call.isRead) this.#endStartup();
    if (!this.#isAboutTrial(call) || (await this.faults.before?.(call)) !== false) return true;
    this.#record(call, { code: 500 });
    this.inject(t('The course rejected that request.'));
    return false;
  }

  async #afterWrite(call: Call, outcome: Outcome): Promise<boolean> {
    const hadFailed = this.#failure !== undefined;
    const written = call.verb === 'DELETE' || call.isDryRun ? undefined : outcome.object;
    const hasChanged = (await this.#look(written)).hasChanged && outcome.code < 300;
    const secrets = hasChanged && call.resource === 'secrets';
    // A write without an effect is as routine as a read.
    if (!hadFailed && this.#isAboutTrial(call) && (hasChanged || outcome.code >= 300))
      this.timeline.addCall(call, outcome, secrets ? this.shop.describeSecrets() : undefined);
    if (!hasChanged) return true;
    this.counts.changes++;
    if (this.#failure) return true;
    this.#markProgress();
    return this.faults.after?.() ?? true;
  }

  /** A late request may be about the previous trial's Key. A POST has no name in its path. */
  #isAboutTrial({ target }: Call): boolean {
    const name = target.split('/')[1];
    return name === undefined || this.shop.keys.some((key) => key.name === name);
  }

  #countRequest(openRequests: number): void {
    this.counts.requests++;
    if (this.#startup) this.#startup.hasSentRequest = true;
    if (openRequests > limits.openRequests)
      this.fail(
        t('Your controller has over {count} requests open at once.', {
          count: limits.openRequests,
        }),
        'process',
      );
    if (++this.#idle.requests > limits.requests)
      this.fail(
        t('Your controller sent {count} requests without changing anything. Let it wait.', {
          count: limits.requests,
        }),
        'process',
      );
  }

  /** Exiting is a valid way to handle an error, as long as the next start gets further. */
  #restart(code: number | null): void {
    void this.stop();
    if (this.#failure) return;
    this.timeline.add(t('Your controller exited with code {code}.', { code: code ?? '?' }));
    if (this.#startup?.hasSentRequest === false)
      this.fail(t('Your controller exited before it sent a request.'), 'process');
    else if (++this.#idle.exits >= limits.exits)
      this.fail(t('Your controller keeps exiting without changing anything.'), 'process');
    else this.start();
  }

  #record(call: Call, outcome: Outcome): void {
    if (!this.#failure) this.timeline.addCall(call, outcome);
  }

  #markProgress(): void {
    this.#idle = { since: this.#clock.now(), cpuMs: this.#clock.cpuMs, requests: 0, exits: 0 };
  }
}
