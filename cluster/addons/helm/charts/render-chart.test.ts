import type { JsonObject } from 'course/kit';
import { expect, it } from 'vitest';
import { applySettings } from '#reference/addons/helm-values';
import { starterChart } from '../testing/starter-chart.ts';
import type { LoadedChart } from './loaded-chart.ts';
import { renderChart } from './render-chart.ts';

const createBuiltins = (version = 'v1.32.0') => ({
  Release: { Name: 'my', Namespace: 'default', Service: 'Helm', Revision: 1 },
  Capabilities: { KubeVersion: { GitVersion: version }, APIVersions: { Has: () => true } },
});
const render = (settings: string, version?: string) =>
  renderChart(starterChart, applySettings(starterChart.values, settings), createBuiltins(version));
const kindsOf = ({ objects }: ReturnType<typeof render>) =>
  objects.map(({ object }) => object.kind);

it('renders the chart that `helm create` generates', () => {
  const rendered = render('');
  expect(kindsOf(rendered)).toEqual(['Deployment', 'Service', 'ServiceAccount', 'Pod']);
  const labels = {
    'app.kubernetes.io/name': 'starter',
    'app.kubernetes.io/instance': 'my',
  };
  const allLabels = {
    ...labels,
    'helm.sh/chart': 'starter-0.1.0',
    'app.kubernetes.io/version': '1.16.0',
    'app.kubernetes.io/managed-by': 'Helm',
  };
  expect(rendered.objects[0]).toEqual({
    source: 'starter/templates/deployment.yaml',
    object: {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name: 'my-starter', labels: allLabels },
      spec: {
        replicas: 1,
        selector: { matchLabels: labels },
        template: {
          metadata: { labels: allLabels },
          spec: {
            serviceAccountName: 'my-starter',
            containers: [
              {
                name: 'starter',
                image: 'nginx:1.16.0',
                imagePullPolicy: 'IfNotPresent',
                ports: [{ name: 'http', containerPort: 80, protocol: 'TCP' }],
                livenessProbe: { httpGet: { path: '/', port: 'http' } },
                resources: {},
              },
            ],
          },
        },
      },
    },
  });
  expect(rendered.notes).toBe(
    [
      '1. How to reach it:',
      '  kubectl get pod -o jsonpath="{.spec.containers[0].ports[0].containerPort}"',
      '  kubectl get svc --template "{{ range (index .status.loadBalancer.ingress 0) }}{{.}}{{ end }}"',
    ].join('\n'),
  );
});

it('renders the Ingress and the notes according to the values', () => {
  const settings = 'ingress.enabled=true,ingress.tls[0].hosts={a,b},ingress.tls[0].secretName=s';
  const rendered = render(settings);
  expect(kindsOf(rendered)).toContain('Ingress');
  const { object } = rendered.objects.find(({ object: { kind } }) => kind === 'Ingress')!;
  expect(object).toMatchObject({
    apiVersion: 'networking.k8s.io/v1',
    spec: {
      tls: [{ hosts: ['a', 'b'], secretName: 's' }],
      rules: [{ host: 'starter.local', http: { paths: [{ path: '/' }] } }],
    },
  });
  expect(rendered.notes).toContain('  https://starter.local/');
  expect(render(`${settings},ingress.className=x`, 'v1.17.3').objects[1]!.object.apiVersion).toBe(
    'extensions/v1beta1',
  );
});

const chart = (name: string, overrides: Partial<LoadedChart>): LoadedChart => ({
  name,
  version: '1',
  metadata: { name },
  values: {},
  templates: new Map(),
  subcharts: [],
  ...overrides,
});
const configMapYaml = (name: string, renderData: string) =>
  `{apiVersion: v1, kind: ConfigMap, metadata: {name: ${name}}, data: {x: "${renderData}"}}`;

it('a subchart gets its own values, can be disabled, and has its named templates overridden', () => {
  const db = chart('db', {
    templates: new Map([
      ['templates/_x.tpl', '{{ define "who" }}db{{ end }}'],
      [
        'templates/db.yaml',
        configMapYaml('db', '{{ .Values.size }} {{ .Chart.Name }} {{ include "who" . }}'),
      ],
    ]),
  });
  const shop = chart('shop', {
    metadata: { name: 'shop', dependencies: [{ name: 'db', condition: 'db.enabled' }] },
    templates: new Map([['templates/_x.tpl', '{{ define "who" }}shop{{ end }}']]),
    subcharts: [db],
  });
  const renderData = (values: JsonObject) =>
    renderChart(shop, values, createBuiltins()).objects.map(({ source, object }) => [
      source,
      object.data,
    ]);
  expect(renderData({ db: { size: 5 } })).toEqual([
    ['shop/charts/db/templates/db.yaml', { x: '5 db shop' }],
  ]);
  expect(renderData({ db: { enabled: false } })).toEqual([]);
});

it("rejects output that isn't a Kubernetes object and names the template", () => {
  const renderLater = (text: string) => () =>
    renderChart(
      chart('shop', { templates: new Map([['templates/a.yaml', text]]) }),
      {},
      createBuiltins(),
    );
  expect(renderLater('just text')).toThrow(
    'shop/templates/a.yaml renders an invalid Kubernetes object',
  );
  expect(renderLater('kind: Pod')).toThrow('invalid Kubernetes object');
  expect(renderLater('a: 1\nb: {{ "x: [" }}')).toThrow('shop/templates/a.yaml (filled), line 2');
});

it("rejects an integer that would be rounded, unless it's in a CRD", () => {
  const renderKind = (kind: string) => {
    const text = `{ apiVersion: v1, kind: ${kind}, metadata: { name: a }, spec: { maximum: 9223372036854775807 } }`;
    const chart: LoadedChart = {
      ...starterChart,
      templates: new Map([['templates/a.yaml', text]]),
    };
    return kindsOf(renderChart(chart, {}, createBuiltins()));
  };
  expect(() => renderKind('Widget')).toThrow(
    "a.yaml, spec.maximum: this cluster can't store 9223372036854775807 exactly",
  );
  expect(renderKind('CustomResourceDefinition')).toEqual(['CustomResourceDefinition']);
});
