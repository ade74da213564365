import type { Random, RequestAttributes } from 'course/kit';
import type { Cluster } from '../cluster.ts';
import type { ApiFrontend } from '../http/api-frontend.ts';
import type { ComponentSwitches } from './component-switches.ts';
import { EtcdAudit } from './etcd-audit.ts';
import { EtcdStream } from './etcd-stream.ts';
import type { CoreRequest, CoreResponse, Dial, Interference } from './exchange.ts';
import { handleEtcdCall } from './handle-etcd-call.ts';
import type { LiveNode } from './live-node.ts';
import type { OpenStreams } from './open-streams.ts';
import type { SeatQueue } from './seat-queue.ts';
import type { CallTap } from './tap/call-tap.ts';

export interface RequestRouterOptions {
  readonly cluster: Cluster;
  readonly front: ApiFrontend;
  readonly nodes: readonly LiveNode[];
  readonly streams: OpenStreams;
  readonly seatQueue: SeatQueue;
  readonly switches: ComponentSwitches;
  readonly tap: CallTap;
  readonly random: Random;
  /** Differs on every start of the core. */
  readonly runId: number;
  /** An unused Pod IP on node-1. The host reaches cluster IPs as if it were that Pod. */
  readonly hostAddress: string;
}

/** The source of the host's connections to NodePorts, which come from outside the cluster. */
const externalAddress = '192.0.2.1';

/** Routes each request to the component that handles it. */
export class RequestRouter {
  readonly #options: RequestRouterOptions;
  readonly #etcdAudit = new EtcdAudit();

  constructor(options: RequestRouterOptions) {
    this.#options = options;
  }

  /** `caller` holds the request's attributes if the apiserver has already authenticated it. */
  handle(request: CoreRequest, caller?: RequestAttributes): CoreResponse {
    const { id } = request;
    const { cluster, front, streams } = this.#options;
    if ('web' in request) {
      const { calls } = cluster.apiserver;
      const { result, pendingCalls } = calls.runRequest(request.externalResponses ?? [], () =>
        front.handle(request.web, caller),
      );
      if (pendingCalls.length > 0) return { id, awaits: pendingCalls };
      const { stream, ...web } = result;
      if (stream) streams.add(request, stream);
      return { id, web, streams: stream !== undefined };
    }
    if ('etcd' in request) {
      const reportsProgress = request.etcd.call === 'watch' && request.etcd.reportsProgress;
      const addStream = (watch: number) =>
        streams.add(request, new EtcdStream(cluster.etcd, watch, reportsProgress));
      const execute = () => handleEtcdCall(cluster.etcd, request.etcd, addStream);
      return { id, etcd: this.#etcdAudit.run(cluster.etcd, request.etcd, execute) };
    }
    if ('dial' in request) return { id, dial: this.#dial(request.dial) };
    if ('tap' in request) return { id, told: this.#options.tap.listen(request.tap) };
    if ('goalTap' in request) return { id, told: this.#options.tap.listenForGoal(request.goalTap) };
    if ('question' in request) {
      const { to, about } = request.question;
      if (to === 'core') return { id, told: this.#options.runId };
      if (to === 'etcd') return { id, told: this.#etcdAudit.entries };
      return { id, told: cluster.queryComponent(to, about) ?? null };
    }
    if ('externalResponse' in request)
      cluster.apiserver.calls.cacheResponse(request.externalResponse);
    else if ('hangUp' in request) streams.hangUp(request.hangUp);
    else this.#interfere(request.deed);
    return { id, done: true };
  }

  /**
   * Evaluates kube-proxy's rules on the client's node, choosing randomly where the rules are
   * probabilistic.
   */
  #dial({ node, source, address, port, protocol, dice: fixedRoll }: Dial) {
    const { nodes, random, hostAddress } = this.#options;
    // A connection to a NodePort uses the rules of the destination node.
    const destinationNode = nodes.find((each) => each.address === address);
    const from = destinationNode ?? nodes.find(({ name }) => name === node) ?? nodes[0]!;
    let roll = fixedRoll ?? random.next();
    const outcomes = from.dial({
      source: source ?? (destinationNode ? externalAddress : hostAddress),
      destination: address,
      port,
      protocol: protocol ?? 'tcp',
    });
    const outcome = outcomes.find(({ probability }) => {
      roll -= probability;
      return roll < 0;
    });
    if (outcome) from.recordOutcome(outcome);
    if (outcome?.verdict === 'ACCEPT') return { address: outcome.destination, port: outcome.port };
    return outcome?.verdict === 'REJECT' ? 'refused' : 'dropped';
  }

  #interfere(action: Interference): void {
    const { cluster, nodes, switches, seatQueue } = this.#options;
    if (action.do === 'shrink') {
      cluster.etcd.quota.bytes = action.etcdQuotaBytes ?? cluster.etcd.quota.bytes;
      seatQueue.bytesPerSecond = action.seatBytesPerSecond ?? seatQueue.bytesPerSecond;
      return;
    }
    if ('component' in action) {
      if (action.do === 'stop-component') return void switches.stopped.add(action.component);
      switches.turnOn(action.component);
      return void cluster.restart(action.component);
    }
    if ('member' in action) {
      if (action.do === 'stop-member') cluster.etcd.stop(action.member);
      else cluster.etcd.restart([action.member]);
      return;
    }
    const node = nodes.find(({ name }) => name === action.node);
    if (action.do === 'cut-node') node?.cut();
    else node?.reconnect();
  }
}
