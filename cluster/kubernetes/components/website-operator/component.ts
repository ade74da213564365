import { type Informer, type OperatorClient, type Website, websiteResource } from 'course/kit';
import { customResourceName } from '../../apiserver/catalog/resource-names.ts';
import { defineController } from '../../component.ts';
import { allow, readVerbs } from '../roles.ts';
import { FinalizerSweeper } from './finalizer-sweeper.ts';

const manageVerbs = [...readVerbs, 'create', 'delete', 'patch', 'update'];
const { group } = websiteResource;

export const component = defineController({
  name: 'website operator',
  parts: ['controllers/operator'],
  rank: 0,
  operates: websiteResource,
  role: {
    name: 'website-operator',
    to: { kind: 'ServiceAccount', namespace: 'kube-system', name: 'website-operator' },
    rules: [
      allow([...readVerbs, 'patch', 'update'], group, 'websites'),
      allow(['patch', 'update'], group, 'websites/status', 'websites/finalizers'),
      allow(manageVerbs, '', 'configmaps', 'services'),
      allow(manageVerbs, 'apps', 'deployments'),
    ],
  },
  start({ parts, client, clock, events, queue, informer }) {
    const informers = {
      websites: informer(customResourceName(websiteResource)) as unknown as Informer<Website>,
      configmaps: informer('configmaps'),
      deployments: informer('deployments'),
      services: informer('services'),
    };
    const options = { client: client as unknown as OperatorClient, informers, queue, clock };
    const sweeper = new FinalizerSweeper({ ...options, events, websites: informers.websites });
    const operator = new parts['controllers/operator'].WebsiteOperator(options);
    const sync = (key: string) => {
      const result = operator.sync(key);
      sweeper.recordSync();
      return result;
    };
    return { controller: { sync }, periodic: { everyMs: 1000, run: () => sweeper.sweep() } };
  },
});
