import {
  type Container,
  type ContainerStatus,
  isPodReady,
  keyOf,
  type Pod,
  type PodStatus,
} from 'course/kit';
import type { Call } from '#scene';
import { t } from '../../../text/messages.ts';
import type { Decisions } from '../engine/decisions.ts';
import { brokenImage } from './releases.ts';

export const rolloutDecisions: Decisions<Call<[key: string]>> = {
  exercise: 'controllers/deployment-rollout',
  listens: ['DeploymentController.sync'],
  async summarize(calls, cluster) {
    const emptySets = (await cluster.list('replicasets')).filter(({ spec }) => !spec?.replicas);
    const findEmptied = ({ wrote }: Call<unknown>) =>
      emptySets.find((set) =>
        wrote.some(({ verb, key }) => verb === 'update' && key === keyOf(set)),
      );
    const call = calls.findLast(findEmptied);
    return [
      call && {
        asked: `sync("${call.args[0]}")`,
        answered: t('scales {name} down to 0', { name: findEmptied(call)!.metadata.name }),
        meaning: t(
          'Your `oldReplicaSetSizes` decided when the last old Pod could go, from `maxUnavailable` and the number of available Pods.',
        ),
      },
    ];
  },
};

export const sliceDecisions: Decisions<Call<[key: string]>> = {
  exercise: 'proxy/endpointslice-controller',
  listens: ['EndpointSliceController.sync'],
  async summarize(calls) {
    const call = calls.findLast(({ wrote }) => wrote[0]?.verb === 'update');
    return [
      call && {
        asked: `sync("${call.args[0]}")`,
        answered: t('updates the slice {name}', { name: call.wrote[0]!.key.split('/')[1]! }),
        meaning: t(
          'This is how kube-proxy learns where to send orders. Your `conditionsOf` decides when an old Pod stops being ready, so that it can finish its pots without getting new ones.',
        ),
      },
    ];
  },
};

export const probeDecisions: Decisions<Call<[Container, ContainerStatus], ContainerStatus>> = {
  exercise: 'kubelet/probe-worker',
  listens: ['withProbeResults'],
  about: brokenImage,
  async summarize(calls) {
    const call = calls.findLast(({ args, result }) => args[1].state?.running && !result.ready);
    return [
      call && {
        asked: `withProbeResults(${brokenImage}, …)`,
        answered: `{ started: ${call.result.started}, ready: false }`,
        meaning: t(
          "The broken server was running, but your `ProbeWorker` didn't report it as ready.",
        ),
      },
    ];
  },
};

export const statusDecisions: Decisions<Call<[Pod], PodStatus>> = {
  exercise: 'kubelet/pod-phase-and-conditions',
  listens: ['nextStatus'],
  about: brokenImage,
  async summarize(calls) {
    const call = calls.findLast(
      ({ result }) => result.phase === 'Running' && !isPodReady({ status: result }),
    );
    return [
      call && {
        asked: `nextStatus(Pod ${call.args[0].metadata?.name}, …)`,
        answered: 'phase: Running, Ready: False',
        meaning: t(
          "Your `podReady` wrote the condition that both controllers read. While it's `False`, it keeps this Pod out of the Service and holds the rollout back.",
        ),
      },
    ];
  },
};
