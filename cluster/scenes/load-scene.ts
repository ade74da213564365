import type { Scene } from '#scene';

/** The ID of the final scene. Every other scene uses its exercise's ID. */
export const finaleId = 'finale';

/** Loads a scene's module. The bundler includes every exercise's scene.ts. */
export async function loadScene(id: string): Promise<Scene> {
  const [component, name] = id.split('/');
  const { scene } = await (id === finaleId
    ? import('./finale.ts')
    : import(`../../exercises/${component}/${name}/scene.ts`));
  return scene;
}
