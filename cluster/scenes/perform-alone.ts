import type { Call, Mismatch, Scene, StandaloneStage } from '#scene';
import type { CallPicture, ClusterPicture } from '#simulation';
import type { Audience } from './perform-scene.ts';
import type { SceneConnection } from './scene-connection.ts';

/** Plays the acts of a scene that need no cluster. */
export function performAlone(
  alone: NonNullable<Scene['standalone']>,
  callFile: SceneConnection['call'],
  { tell }: Audience,
): Promise<Mismatch | undefined> {
  let change = (plain: ClusterPicture) => plain;
  let heard: Call[] = [];
  const draw = (call?: CallPicture) => ({ ...change({ parts: [], nodes: [], waiting: [] }), call });
  const stage: StandaloneStage = {
    draw(next) {
      change = next;
    },
    narrate: (text, travels) => tell({ kind: 'seen', text, picture: draw(travels) }),
    async step(text, ...commands) {
      heard = [];
      tell({ kind: 'step', text, commands, picture: draw() });
    },
    async call(exercise, name, ...args) {
      heard.push({ exercise, name, args, wrote: [], ...(await callFile(exercise, name, args)) });
      return heard.at(-1)!;
    },
    async show(name, word) {
      for (const call of heard as Parameters<typeof word>[0][]) {
        const said = call.name === name && word(call);
        if (!said) continue;
        const [{ arrow, ...words }, { exercise, stoodIn }] = [said, call];
        const helped = stoodIn?.length ? { stoodIn } : {};
        tell({ kind: 'call', exercise, ...words, ...helped, picture: draw(arrow) });
        return call;
      }
      throw new Error(`${name} was never called`);
    },
  };
  return alone(stage);
}
