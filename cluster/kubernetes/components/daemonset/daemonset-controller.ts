import { type Controller, deepEqual, type SyncResult, splitKey } from 'course/kit';
import { claimObjects, findObject, recordRevision, revisionLabel } from '#small-cluster';
import type { ClusterParts } from '../../parts.ts';
import { adoptRevisions } from '../adopt-revisions.ts';
import { DaemonPods, type DaemonPodsOptions } from './daemon-pods.ts';
import { daemonSetStatus } from './daemonset-status.ts';
import { FailedPodBackOff } from './failed-pod-back-off.ts';
import { findMaxUnavailable } from './max-unavailable.ts';
import { type PlacementRules, viewNode } from './view-node.ts';

/** What a DaemonSetController works with. */
export interface DaemonSetControllerOptions extends DaemonPodsOptions {
  readonly rules: PlacementRules;
  /** Decides which nodes get a Pod, and which Pods go. */
  readonly part: ClusterParts['controllers/daemonset'];
}

/** Does what the part decides. Upstream: kubernetes pkg/controller/daemon/daemon_controller.go, syncDaemonSet. */
export class DaemonSetController implements Controller {
  readonly #given: DaemonSetControllerOptions;
  readonly #backOff = new FailedPodBackOff();

  constructor(given: DaemonSetControllerOptions) {
    this.#given = given;
  }

  sync(key: string): SyncResult {
    const { client, part, rules } = this.#given;
    const { namespace, name } = splitKey(key);
    const set = findObject(client, 'daemonsets', namespace, name);
    if (!set?.spec || set.metadata.deletionTimestamp) return undefined;
    const { template, updateStrategy } = set.spec;
    claimObjects(client, 'pods', set, client.list('pods', namespace).items);
    adoptRevisions(client, set);
    const { metadata } = recordRevision(client, set);
    // Revisions of an older course have no label, and their Pods have their names.
    const revision = metadata.labels?.[revisionLabel] ?? metadata.name;
    const pods = new DaemonPods(this.#given, this.#backOff, set, revision);
    const nodes = client.list('nodes').items.map((node) => viewNode(template.spec!, node, rules));
    const { missing, surplus } = part.planPods(nodes, pods.list());
    pods.create(missing);
    pods.delete(surplus);

    const there = pods.listByNode();
    const counted = nodes.map((node) => ({
      shouldRun: part.judgeNode(node).shouldRun,
      there: there.get(node.name),
    }));
    const status = daemonSetStatus(set, counted);
    // The next sync misses what is deleted here, and creates new Pods. If they are refused, the old ones stay.
    if (updateStrategy?.type !== 'OnDelete' && !pods.wasRefused) {
      const most = findMaxUnavailable(updateStrategy?.rollingUpdate, status.desiredNumberScheduled);
      pods.delete(part.podsToReplace([...there.values()], most));
    }
    if (!deepEqual(status, set.status ?? {})) client.updateStatus('daemonsets', { ...set, status });
    return pods.finish();
  }
}
