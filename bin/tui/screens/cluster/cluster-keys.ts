import { msg } from '../../../../text/messages.ts';
import { appKeys, backKey } from '../../input/app-keys.ts';
import { confirmKeymap } from '../../input/confirm-keymap.ts';
import type { KeyBinding } from '../../input/key-binding.ts';
import { listKeys } from '../../input/move-keys.ts';
import type { Outcome } from '../../session/outcome.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import type { Movement } from '../../text/page.ts';
import type { ClusterKeyContext } from './cluster-key-context.ts';
import { clusterLayout } from './cluster-layout.ts';
import { adjacentPane, type ClusterState, moveSelection, resumeUpdates } from './cluster-state.ts';
import { getPaneRows, getRowKeys, selectedRow } from './pane-rows.ts';
import { machineRows } from './panes/machine-rows.ts';
import { listNamespaces, listResources } from './panes/object-rows.ts';
import type { Row } from './row.ts';
import { disruptionQuestion, machineActionLabels, paneLabels } from './wording.ts';

type ClusterKey = KeyBinding<ClusterState, ClusterKeyContext>;
type ClusterOutcome = Outcome<ClusterState>;

/**
 * The live cluster screen's bindings while a cluster is running. `disabledReason` returns a message
 * if the key can't be used right now. When the footer is short of space, the highest `rank` is
 * dropped first.
 */
export const clusterKeys: readonly ClusterKey[] = [
  ...listKeys(move),
  {
    keys: ['tab', 'right', 'l'],
    description: msg('Next pane'),
    footer: ({ nextPane }) => ({ rank: 1, label: paneLabels[nextPane] }),
    press: (state) => ({ state: { ...state, pane: adjacentPane(state.pane, 1) } }),
  },
  {
    keys: ['shift+tab', 'left', 'h'],
    description: msg('Previous pane'),
    press: (state) => ({ state: { ...state, pane: adjacentPane(state.pane, -1) } }),
  },
  {
    keys: ['s'],
    description: msg('Stop or restore the selected node or etcd member'),
    footer: ({ machineAction }) => ({
      rank: 1,
      label: machineAction ? machineActionLabels[machineAction] : '',
    }),
    disabledReason: ({ machineAction }) =>
      machineAction === null && msg('Press Tab to select a node or an etcd member first.'),
    press: (state) => toggleMachine(state, selectedRow(state)),
  },
  {
    keys: ['L'],
    description: msg('Stop the etcd leader'),
    footer: ({ pane }) =>
      pane === 'machines' ? { rank: 3, label: msg('key::stop leader') } : null,
    disabledReason: ({ hasLeader }) => !hasLeader && msg("There's no etcd leader right now."),
    press: stopLeader,
  },
  {
    keys: ['enter'],
    description: msg('Open the exercise for this code'),
    footer: { rank: 4, label: msg('key::exercise') },
    disabledReason: ({ hasExercise }) => !hasExercise && msg('This line has no related exercise.'),
    press: (state) => {
      const id = selectedRow(state)!.exercise!;
      return { state, navigation: { to: 'item', item: { kind: 'exercise', id } } };
    },
  },
  {
    keys: ['e'],
    description: msg('Open your file at the line that failed'),
    footer: { rank: 2, label: msg('key::edit') },
    disabledReason: ({ hasLocation, hasEditor }) =>
      (!hasLocation && msg("This line doesn't point to any of your files.")) ||
      (!hasEditor && msg('No editor found. Set VISUAL or EDITOR, for example EDITOR=vim.')),
    press: (state) => {
      const { errorLocation, exercise } = selectedRow(state)!;
      const target = { at: errorLocation!, name: null };
      return { state, effects: [{ effect: 'edit', exercise: exercise!, place: target }] };
    },
  },
  {
    keys: ['p'],
    description: msg('Pause or resume live updates'),
    footer: ({ paused, manualRefresh }) => ({
      rank: 3,
      label: manualRefresh ? msg('key::refresh') : paused ? msg('key::resume') : msg('key::pause'),
    }),
    press: togglePause,
  },
  {
    keys: ['m'],
    description: msg('Show only requests from you and your code, or all'),
    footer: ({ pane, onlyMine }) =>
      pane === 'log'
        ? { rank: 3, label: onlyMine ? msg('key::everyone') : msg('key::only mine') }
        : null,
    press: (state) => ({ state: { ...state, onlyMine: !state.onlyMine } }),
  },
  {
    keys: ['a'],
    description: msg('Show everything, or only changes'),
    footer: ({ pane }) => (pane === 'log' ? { rank: 6, label: msg('key::all') } : null),
    press: (state) => ({ state: { ...state, showsAll: !state.showsAll } }),
  },
  {
    keys: ['r'],
    description: msg('Switch resource (Pods, Deployments and so on)'),
    footer: ({ pane }) => (pane === 'objects' ? { rank: 2, label: msg('key::resource') } : null),
    disabledReason: ({ resourceCount }) => resourceCount < 2 && msg('There are no other objects.'),
    press: (state) => ({ state: { ...state, resource: nextResource(state) } }),
  },
  {
    keys: ['n'],
    description: msg('Switch namespace, or show all'),
    footer: ({ pane }) => (pane === 'objects' ? { rank: 3, label: msg('key::namespace') } : null),
    disabledReason: ({ namespaceCount }) =>
      namespaceCount < 2 && msg('Only one namespace has objects.'),
    press: (state) => ({ state: { ...state, namespace: nextNamespace(state) } }),
  },
  backKey,
  ...appKeys,
];

/** The bindings while no cluster is running. */
export const noClusterKeys: readonly ClusterKey[] = [
  {
    keys: ['enter'],
    description: msg('Start your cluster'),
    footer: { rank: 1, label: msg('key::start') },
    disabledReason: ({ starting }) => starting && msg('The cluster is already starting.'),
    press: (state) => ({
      state: { ...state, status: 'starting', error: null },
      effects: [{ effect: 'start-cluster' }],
    }),
  },
  backKey,
  ...appKeys,
];

function move(state: ClusterState, context: ScreenContext, to: Movement): ClusterOutcome {
  const rows = getRowKeys(getPaneRows(state, state.pane));
  const height = clusterLayout(context, state.pane).rows[state.pane]!;
  return { state: moveSelection(state, to, rows, height) };
}

/** The bindings for confirming that a machine should be stopped or cut off. */
export const confirmDisruptionKeymap = confirmKeymap<ClusterState>(
  (state) => applyToggle(state, state.confirming!),
  (state) => ({ ...state, confirming: undefined }),
);

/** Asks before stopping the row's node or etcd member, or restores it right away. */
function toggleMachine(state: ClusterState, row: Row | undefined): ClusterOutcome {
  if (!row?.toggle) return { state };
  if (disruptionQuestion(row.toggle.action)) return { state: { ...state, confirming: row.toggle } };
  return applyToggle(state, row.toggle);
}

/** Also resumes updates, so that the learner sees the effect. */
function applyToggle(state: ClusterState, toggle: NonNullable<Row['toggle']>): ClusterOutcome {
  return {
    state: resumeUpdates(state),
    effects: [{ effect: 'apply-machine-action', ...toggle }],
  };
}

/** Also switches to the machines pane, so that the learner sees the next leader get elected. */
function stopLeader(state: ClusterState): ClusterOutcome {
  const { members } = state.view!;
  const leader = `etcd ${members.find(({ leads }) => leads)!.id}`;
  const selected = { ...state.selected, machines: leader };
  const row = machineRows(state.view!).find(({ key }) => key === leader);
  return toggleMachine({ ...state, pane: 'machines', selected }, row);
}

/** Pauses or resumes updates. If the screen only updates on request, refreshes it once instead. */
function togglePause(state: ClusterState, context: ScreenContext): ClusterOutcome {
  if (context.reducedMotion) return { state: { ...resumeUpdates(state), paused: true } };
  return { state: state.paused ? resumeUpdates(state) : { ...state, paused: true } };
}

function nextResource({ view, resource }: ClusterState): string {
  const resources = listResources(view!);
  return resources[(resources.indexOf(resource) + 1) % resources.length]!;
}

function nextNamespace({ view, namespace }: ClusterState): string | null {
  const namespaces = [null, ...listNamespaces(view!)];
  return namespaces[(namespaces.indexOf(namespace) + 1) % namespaces.length]!;
}
