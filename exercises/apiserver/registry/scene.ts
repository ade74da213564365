import type { ConfigMap, Stored } from 'course/kit';
import type { Call, Scene, Stage } from '#scene';

type Settings = Stored<ConfigMap>;

const isOurs = (object: ConfigMap | undefined) => object?.metadata?.name === 'settings';

/** An object is created, read, changed and deleted. */
export const scene: Scene = {
  listens: {
    'apiserver/registry': ['Registry.create', 'Registry.get', 'Registry.update', 'Registry.delete'],
  },
  async play(stage) {
    await create(stage);
    await change(stage);
    await stage.step('The scene deletes the ConfigMap.', 'kubectl delete configmap settings');
    await stage.cluster.delete('configmaps', 'settings');
    await stage.show('Registry.delete', ({ args: [namespace, name], result }: Call<string[]>) => ({
      asked: `delete("${namespace}", "${name}")`,
      answered: result ? 'the object, which stays for now' : 'undefined: the object is gone',
      meaning: 'Your registry removes the key from etcd if nothing holds the object.',
    }));
    return 'Each object in your cluster now passes through your registry.';
  },
};

async function create(stage: Stage): Promise<void> {
  await stage.step(
    'The scene creates a ConfigMap, which is an object that holds settings.',
    'kubectl create configmap settings --from-literal=color=blue',
  );
  const data = { color: 'blue' };
  await stage.cluster.create('configmaps', { metadata: { name: 'settings' }, data });
  await stage.show('Registry.create', ({ args: [sent], result }: Call<[ConfigMap], Settings>) => {
    if (!isOurs(sent)) return undefined;
    return {
      asked: `create(${tell(sent)})`,
      answered: tell(result),
      meaning: 'Your registry has written it to etcd. The revision is its resourceVersion.',
    };
  });
}

async function change(stage: Stage): Promise<void> {
  await stage.step(
    'The scene changes the color.',
    `kubectl patch configmap settings -p '{"data":{"color":"green"}}'`,
  );
  await stage.cluster.patch('configmaps', 'settings', { data: { color: 'green' } });
  await stage.show(
    'Registry.get',
    ({ args: [namespace, name], result }: Call<string[], Settings>) => {
      if (!isOurs(result)) return undefined;
      return {
        asked: `get("${namespace}", "${name}")`,
        answered: tell(result),
        meaning: 'The apiserver first reads what is stored.',
      };
    },
  );
  await stage.show('Registry.update', ({ args: [sent], result }: Call<[ConfigMap], Settings>) => {
    if (!isOurs(sent)) return undefined;
    return {
      asked: `update(${tell(sent)})`,
      answered: tell(result),
      meaning: 'The resourceVersion was still the latest, so there is no conflict.',
    };
  });
}

function tell({ metadata, data }: ConfigMap): string {
  const version = metadata?.resourceVersion ? `, resourceVersion ${metadata.resourceVersion}` : '';
  return `${metadata?.name}: color ${data?.color}${version}`;
}
