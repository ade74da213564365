import { type Ingress, keyOf } from 'course/kit';
import type { Write, WriteSummary } from '#small-cluster';
import { onAnyChange } from '#small-cluster';
import { defineController } from '../../component.ts';
import { allow, controllerRole, readVerbs } from '../roles.ts';
import { answerQuestion } from './answer-question.ts';
import { findCertificate } from './find-certificate.ts';
import { type GatewayObject, translateRoutes } from './http-routes.ts';
import { IngressStatus } from './ingress-status.ts';
import type { CertificateQuestion, RouteQuestion } from './question.ts';

const gatewayGroup = 'gateway.networking.k8s.io';
/** Its multiples spread evenly between 0 and 1, so a few requests already show the weights. */
const goldenRatio = (Math.sqrt(5) - 1) / 2;

export const component = defineController({
  name: 'ingress router',
  parts: ['addons/ingress-router'],
  rank: 60,
  role: controllerRole(
    'ingress-router',
    allow(readVerbs, '', 'services'),
    allow(['get'], '', 'secrets'),
    allow(readVerbs, 'networking.k8s.io', 'ingressclasses', 'ingresses'),
    allow(readVerbs, gatewayGroup, 'gateways', 'httproutes'),
    allow(['update'], 'networking.k8s.io', 'ingresses/status'),
  ),
  tells: { ingresses: tellIngress },
  start({ parts, client, queue, informer, discovery }) {
    const router = parts['addons/ingress-router'];
    const [ingresses, classes] = [informer('ingresses'), informer('ingressclasses')];
    onAnyChange(ingresses, (ingress) => queue.add(keyOf(ingress)));
    onAnyChange(classes, () => {
      for (const ingress of ingresses.list()) queue.add(keyOf(ingress));
    });
    const list = (plural: string): GatewayObject[] =>
      discovery
        .list()
        .filter(({ resource }) => resource === `${plural}.${gatewayGroup}`)
        .flatMap(({ resource }) => client.list(resource).items as GatewayObject[]);
    let share = 0;
    const listRoutes = (): Ingress[] => {
      share = (share + goldenRatio) % 1;
      return translateRoutes(list('gateways'), list('httproutes'), share);
    };
    return {
      controller: new IngressStatus({ client, ingresses, classes, router }),
      answer(about) {
        const question = about as RouteQuestion | CertificateQuestion;
        return 'serverName' in question
          ? findCertificate(router, client, question)
          : answerQuestion(router, client, question, listRoutes);
      },
    };
  },
});

function tellIngress({ key: subject, after }: Write): WriteSummary | undefined {
  const places = (after as Ingress | undefined)?.status?.loadBalancer?.ingress ?? [];
  const one =
    places.length > 0 ? 'starts routing requests for the Ingress %' : 'stops serving the Ingress %';
  return { subject, label: 'status ingresses', one };
}
