// Searches the real course, as the site and the terminal each index it.

import { describe, expect, it } from 'vitest';
import { listSearchDocuments } from '../../../presenter/search/list-documents.ts';
import { searchDocuments } from '../../../presenter/search/search-documents.ts';
import { nightlyUnless } from '../../../test/support/nightly.ts';
import { chinese, english } from '../testing/courses.ts';
import { listPassages, type Passage } from './passages.ts';

/** A query, and the lessons that may be its first result after any glossary terms. */
type Case = [query: string, ...lessons: string[]];

const primerCases = ['python', 'golang', 'typescript', 'dict', 'course/typescript'].map(
  (query): Case => [query, 'course/typescript'],
);

const englishCases: Case[] = [
  ...primerCases,
  ['why is my pod pending', 'kubelet/pod-status', 'scheduler/node-affinity'],
  ['replcaset', 'controllers/replicasets'],
  ['replica set', 'controllers/replicasets'],
  ['Replica Sets', 'controllers/replicasets'],
  ['stateful set', 'controllers/statefulsets'],
  ['daemon-set', 'controllers/daemonsets'],
  ['endpoint slices', 'proxy/endpointslices'],
  ['kubeproxy', 'proxy/overview'],
  ['work queue', 'controllers/informers-and-queues'],
  ['workqueue', 'controllers/informers-and-queues'],
  ['what is etcd?', 'etcd/overview'],
  ['ectd', 'etcd/overview'],
  ['schedular', 'scheduler/overview'],
  ['how does the scheduler choose a node', 'scheduler/overview'],
  ['kublet', 'kubelet/overview'],
  ['how does leader election work', 'controllers/leader-election'],
  ['raft leader election', 'etcd/raft-elections'],
  ['nftables', 'proxy/nftables'],
  ['node not ready', 'controllers/node-lifecycle'],
  ['evicted pods', 'controllers/node-lifecycle'],
  ['pod keeps restarting', 'kubelet/pod-sync'],
  ['crash loop back off', 'kubelet/pod-sync'],
  ['OOMKilled', 'kubelet/pod-status'],
  ['ImagePullBackOff', 'kubelet/images'],
  ['liveness vs readiness', 'kubelet/probes'],
  ['livenes probe', 'kubelet/probes'],
  ['difference between requests and limits', 'scheduler/resources'],
  ['how do rolling updates work', 'controllers/rollouts'],
  ['rollback a deployment', 'controllers/rollouts'],
  ['tainted nodes', 'scheduler/taints-and-tolerations'],
  ['tolerations', 'scheduler/taints-and-tolerations'],
  ['how do services work', 'proxy/overview', 'proxy/service-proxy'],
  ['load balancer', 'proxy/service-proxy'],
  ['dns', 'addons/cluster-dns'],
  ['network policies', 'proxy/pod-network'],
  ['RBAC permissions', 'apiserver/authorization'],
  ['authorisation', 'apiserver/authorization'],
  ['409 conflict', 'apiserver/registry'],
  ['persistent volume claim', 'controllers/volumes'],
  ['autoscaler', 'addons/autoscaling'],
  ['custom resource definitions', 'controllers/operators'],
  ['garbage collecting', 'controllers/garbage-collection'],
  ['draining a node', 'apiserver/upgrades', 'scheduler/taints-and-tolerations'],
  ['helm charts', 'addons/packages'],
  ['server side apply', 'apiserver/patches'],
  ['api server', 'apiserver/overview'],
  ['preempt', 'scheduler/preemption'],
];

const chineseCases: Case[] = [
  ...primerCases,
  ['为什么我的Pod一直处于Pending', 'kubelet/pod-status', 'scheduler/node-affinity'],
  ['什么是修订版本？', 'etcd/revisions'],
  ['墓碑压缩', 'etcd/revisions'],
  ['调度器如何选择节点', 'scheduler/overview'],
  ['污点和容忍度的区别', 'scheduler/taints-and-tolerations'],
  ['什么是 revision？', 'etcd/revisions'],
  ['Leader 选举', 'controllers/leader-election', 'etcd/raft-elections'],
  ['终结器', 'controllers/garbage-collection', 'controllers/jobs', 'controllers/operators'],
  ['持久卷申领', 'controllers/volumes'],
  ['基于角色的访问控制', 'apiserver/authorization'],
];

it.each([
  ['challenge', /#challenge\//],
  ['raft challenge 3', /#challenge\/forgetful$/],
  ['checkpoint 2', /#checkpoint\//],
  ['final project', /#project$/],
  ['install', /#install$/],
  ['wsl', /#install$/],
  ['mac', /#install$/],
  ['windows', /#install$/],
])('the site finds the page for "%s"', (query, address) => {
  const [first] = searchDocuments(listPassages(english), query);
  expect((first!.doc as Passage).address).toMatch(address);
});

describe.each([
  ['English', english, englishCases],
  ['Chinese', chinese, chineseCases],
])('in %s', (_, course, cases) => {
  describe.each([
    ['the site', listPassages(course)],
    ['the terminal', listSearchDocuments(course.outline, course.glossary, course.words.language)],
  ])('%s', (frontEnd, documents) => {
    // Both rank with the same code. The site is the harder case, because it splits lessons up.
    const isInSample = (lessons: string[]) =>
      frontEnd === 'the site' ||
      ['course/typescript', 'controllers/replicasets'].some((id) => lessons.includes(id));
    for (const [query, ...lessons] of cases)
      it(`finds the lesson for "${query}"`, nightlyUnless(isInSample(lessons)), () => {
        const { doc } = searchDocuments(documents, query).find(({ doc }) => doc.kind !== 'term')!;
        const lessonTitle = (doc as Passage).within ?? doc.title;
        expect(lessons).toContain(course.lessons.find(({ title }) => title === lessonTitle)?.id);
      });
  });
});
