import { deepEqual, isPodReady } from 'course/kit';
import { msg, t } from '../../../text/messages.ts';
import { listAlternatives } from '../../kubernetes/components/resource-claim/requests.ts';
import { listContainerDevices } from '../engine/container-devices.ts';
import type { GoalRules } from '../engine/goal.ts';
import { checkRequirements } from '../engine/requirements.ts';

const driver = 'gpu.darkroom.example';
const names = ['sharpen', 'tint'];
const noPod = msg('There is no Pod `photos`.');

const checkTemplate: GoalRules['check'] = async (cluster) => {
  const template = await cluster.get('resourceclaimtemplates', 'one-gpu');
  if (!template) return t('There is no ResourceClaimTemplate `one-gpu`.');
  const [request, ...others] =
    template.spec?.spec?.devices?.requests?.flatMap(listAlternatives) ?? [];
  if (request?.deviceClassName === driver && request.count === 1 && others.length === 0)
    return undefined;
  return t("The template doesn't request exactly one device of the class `{deviceClass}`.", {
    deviceClass: driver,
  });
};

const checkPod: GoalRules['check'] = async (cluster) => {
  const pod = await cluster.get('pods', 'photos');
  if (!pod) return t(noPod);
  if (!deepEqual(pod.spec?.containers.map(({ name }) => name).sort(), names))
    return t("The Pod's containers aren't `sharpen` and `tint`.");
  return isPodReady(pod) ? undefined : t("The Pod `photos` isn't ready.");
};

const checkSharing: GoalRules['check'] = async (cluster) => {
  const pod = await cluster.get('pods', 'photos');
  if (!pod?.spec) return t(noPod);
  const gpus = new Set<string>();
  for (const container of pod.spec.containers) {
    const devices = await listContainerDevices(cluster, pod, container);
    if (devices[0]?.driver !== driver)
      return t("The container `{name}` has none of the darkroom's GPUs.", { name: container.name });
    for (const { device } of devices) gpus.add(device);
  }
  if (gpus.size > 1)
    return t('The containers use {count} GPUs instead of sharing one.', { count: gpus.size });
  const usesTemplate = pod.spec.resourceClaims?.every(
    (each) => each.resourceClaimTemplateName === 'one-gpu',
  );
  return usesTemplate ? undefined : t("The Pod's claim doesn't come from the template `one-gpu`.");
};

/** The learner must create a claim template, and a Pod whose two containers name the same claim. */
export const check = checkRequirements({
  [msg('Create the ResourceClaimTemplate `one-gpu`')]: checkTemplate,
  [msg('Run the Pod `photos` with both containers')]: checkPod,
  [msg('Give both containers the same GPU')]: checkSharing,
});
