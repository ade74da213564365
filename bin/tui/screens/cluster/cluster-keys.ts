import { appKeys, backKey } from '../../input/app-keys.ts';
import type { Key } from '../../input/key.ts';
import { listKeys } from '../../input/move-keys.ts';
import type { Outcome } from '../../session/outcome.ts';
import type { World } from '../../session/world.ts';
import type { Movement } from '../../text/page.ts';
import type { ClusterFacts } from './cluster-facts.ts';
import { clusterLayout } from './cluster-layout.ts';
import { isStill } from './cluster-picture.ts';
import { type ClusterState, updateCluster } from './cluster-state.ts';
import { keysOf, rowsOf, selectedRow } from './pane-rows.ts';
import { machineRows } from './panes/machine-rows.ts';
import { namespacesOf, resourcesOf } from './panes/object-rows.ts';
import type { Row } from './row.ts';
import { interferenceWords, paneWords } from './wording.ts';

type ClusterKey = Key<ClusterState, ClusterFacts>;
type Done = Outcome<ClusterState>;

/** The keys while a cluster is seen. */
export const clusterKeys: readonly ClusterKey[] = [
  ...listKeys(move),
  {
    keys: ['tab', 'right', 'l'],
    does: 'Next pane',
    footer: ({ nextPane }) => ({ rank: 1, word: paneWords[nextPane] }),
    press: (state) => ({ state: updateCluster(state, { type: 'go-to-pane', by: 1 }) }),
  },
  {
    keys: ['shift+tab', 'left', 'h'],
    does: 'Previous pane',
    press: (state) => ({ state: updateCluster(state, { type: 'go-to-pane', by: -1 }) }),
  },
  {
    keys: ['s'],
    does: 'Stop or restore the selected node or etcd member',
    footer: ({ turn }) => ({ rank: 1, word: turn ? interferenceWords[turn] : '' }),
    blocked: ({ turn }) => turn === null && 'Press Tab to select a node or an etcd member first.',
    press: (state) => turnMachine(state, selectedRow(state)),
  },
  {
    keys: ['L'],
    does: 'Stop the etcd leader',
    footer: ({ pane }) => (pane === 'machines' ? { rank: 3, word: 'stop leader' } : null),
    blocked: ({ leader }) => !leader && "There's no etcd leader right now.",
    press: stopLeader,
  },
  {
    keys: ['enter'],
    does: 'Open the exercise for this code',
    footer: { rank: 4, word: 'exercise' },
    blocked: ({ exercise }) => !exercise && 'This line has no related exercise.',
    press: (state) => {
      const id = selectedRow(state)!.exercise!;
      return { state, go: { to: 'item', item: { kind: 'exercise', id } } };
    },
  },
  {
    keys: ['e'],
    does: 'Open your file at the line that failed',
    footer: { rank: 2, word: 'edit' },
    blocked: ({ place, editor }) =>
      (!place && "This line doesn't point to any of your files.") ||
      (!editor && 'No editor found. Set VISUAL or EDITOR, for example EDITOR=vim.'),
    press: (state) => {
      const { place, exercise } = selectedRow(state)!;
      const at = { at: place!, name: null };
      return { state, effects: [{ effect: 'edit', exercise: exercise!, place: at }] };
    },
  },
  {
    keys: ['p'],
    does: 'Pause or resume live updates',
    footer: ({ paused, still }) => ({
      rank: 3,
      word: still ? 'refresh' : paused ? 'resume' : 'pause',
    }),
    press: pauseOrGoOn,
  },
  {
    keys: ['m'],
    does: 'Show only requests from you and your code, or all',
    footer: ({ pane, onlyMine }) =>
      pane === 'log' ? { rank: 3, word: onlyMine ? 'everyone' : 'only mine' } : null,
    press: (state) => ({ state: { ...state, onlyMine: !state.onlyMine } }),
  },
  {
    keys: ['a'],
    does: 'Show everything, or only changes',
    footer: ({ pane }) => (pane === 'log' ? { rank: 6, word: 'all' } : null),
    press: (state) => ({ state: { ...state, all: !state.all } }),
  },
  {
    keys: ['r'],
    does: 'Switch resource (Pods, Deployments and so on)',
    footer: ({ pane }) => (pane === 'objects' ? { rank: 2, word: 'resource' } : null),
    blocked: ({ resources }) => resources < 2 && 'There are no other objects.',
    press: (state) => ({ state: { ...state, resource: nextResource(state) } }),
  },
  {
    keys: ['n'],
    does: 'Switch namespace, or show all',
    footer: ({ pane }) => (pane === 'objects' ? { rank: 3, word: 'namespace' } : null),
    blocked: ({ namespaces }) => namespaces < 2 && 'Only one namespace has objects.',
    press: (state) => ({ state: { ...state, namespace: nextNamespace(state) } }),
  },
  backKey,
  ...appKeys,
];

/** The keys while there is none. */
export const noClusterKeys: readonly ClusterKey[] = [
  {
    keys: ['enter'],
    does: 'Start your cluster',
    footer: { rank: 1, word: 'start' },
    blocked: ({ starting }) => starting && 'The cluster is already starting.',
    press: (state) => ({
      state: { ...state, standing: 'starting', trouble: null },
      effects: [{ effect: 'start-cluster' }],
    }),
  },
  backKey,
  ...appKeys,
];

function move(state: ClusterState, world: World, to: Movement): Done {
  const rows = keysOf(rowsOf(state, state.pane));
  const height = clusterLayout(world, state.pane).rows[state.pane]!;
  return { state: updateCluster(state, { type: 'move', to, rows, height }) };
}

function turnMachine(state: ClusterState, row: Row | undefined): Done {
  if (!row?.turn) return { state };
  return {
    state: updateCluster(state, { type: 'go-on' }),
    effects: [{ effect: 'interfere', ...row.turn }],
  };
}

/** The members are shown, so that the next leader is seen. */
function stopLeader(state: ClusterState): Done {
  const { members } = state.view!;
  const leader = `etcd ${members.find(({ leads }) => leads)!.id}`;
  const selected = { ...state.selected, machines: leader };
  const row = machineRows(state.view!).find(({ key }) => key === leader);
  return turnMachine({ ...state, pane: 'machines', selected }, row);
}

/** Where nothing moves by itself, each press shows what is new. */
function pauseOrGoOn(state: ClusterState, world: World): Done {
  if (isStill(world)) {
    const latest = updateCluster(state, { type: 'go-on' });
    return { state: updateCluster(latest, { type: 'pause' }) };
  }
  return { state: updateCluster(state, { type: state.paused ? 'go-on' : 'pause' }) };
}

function nextResource({ view, resource }: ClusterState): string {
  const all = resourcesOf(view!);
  return all[(all.indexOf(resource) + 1) % all.length]!;
}

function nextNamespace({ view, namespace }: ClusterState): string | null {
  const all = [null, ...namespacesOf(view!)];
  return all[(all.indexOf(namespace) + 1) % all.length]!;
}
