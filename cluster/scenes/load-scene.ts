import type { Scene } from '#scene';

/** The id of the last scene. Each other scene has the id of its exercise. */
export const finaleId = 'finale';

/** Loads the code of a scene. The bundler takes every exercise's scene.ts along. */
export async function loadScene(id: string): Promise<Scene> {
  const [component, name] = id.split('/');
  const { scene } = await (id === finaleId
    ? import('./finale.ts')
    : import(`../../exercises/${component}/${name}/scene.ts`));
  return scene;
}
