import { expect, it } from 'vitest';
import { parseLogPath } from './parse-log-path.ts';

const uid = '49cc7c1fd3702c40b2686ea7486091d3';

it.each([
  // opentelemetry pkg/stanza/operator/parser/container/parser_test.go
  [
    `/var/log/pods/some_kube-scheduler-kind-control-plane_${uid}/kube-scheduler44/1.log`,
    ['some', 'kube-scheduler-kind-control-plane', uid, 'kube-scheduler44'],
  ],
  [
    `/var/log/pods/some_kube-scheduler-kind-control-plane_${uid}/kube-scheduler44/1.log.20250219-233547`,
    ['some', 'kube-scheduler-kind-control-plane', uid, 'kube-scheduler44'],
  ],
  // fluent-bit tests/runtime/filter_kubernetes.c
  [
    '/var/log/containers/apache-logs-annotated_default_apache-aeeccc7a9f00f6e4e066aeff0434cf80621215071f1b20a51e8340aa7c35eac6.log',
    ['default', 'apache-logs-annotated', '', 'apache'],
  ],
])('parses the owner of %s', (path, [namespace, pod, id, container]) => {
  expect(parseLogPath(path)).toEqual({ namespace, pod, uid: id, container });
});

it("returns undefined for a file that isn't a container log", () => {
  expect(parseLogPath('/var/log/syslog')).toBeUndefined();
});
