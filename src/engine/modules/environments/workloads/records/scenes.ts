import type { Hue } from '../../../../contract/frame.ts';
import type { Host } from '../../../../contract/host.ts';
import type { MatrixCell, MatrixRow, Scene } from '../../../../contract/scene.ts';
import { isPending } from './clients.ts';
import type { Values } from './params.ts';
import { type AppliedCommand, SHOWN_COMMANDS, type State } from './state.ts';

const MAX_SHOWN_REPLICAS = 16;
const MAX_SHOWN_KEYS = 6;
const KEY_HUES: readonly Hue[] = ['blue', 'ochre', 'green', 'purple', 'cyan', 'ink'];

const hueOf = (key: number): Hue => KEY_HUES[key % KEY_HUES.length];

function describeCommand({ command: { key, write }, result }: AppliedCommand): MatrixCell {
  return {
    style: { label: '', colour: hueOf(key), pale: !write },
    text: write ? `k${key} = ${result}` : `get k${key}: ${result}`,
  };
}

/** A column per replica: the latest commands as it applied them, above the values that it now holds. */
export function scenes(state: State, host: Host, { keys }: Values): Scene[] {
  const { recent, registers, lastIndex } = state;
  const replicas = Array.from({ length: Math.min(host.n, MAX_SHOWN_REPLICAS) }, (_, agent) => agent);
  const first = Math.max(0, ...replicas.map((agent) => lastIndex[agent] + 1 - SHOWN_COMMANDS));
  const commands = Array.from({ length: SHOWN_COMMANDS }, (_, i): MatrixRow => {
    const applied = replicas.map((agent) => recent[agent].find(({ index }) => index === first + i));
    const command = applied.find(Boolean)?.command;
    const status = command ? (isPending(state, command) ? ' pending' : ' done') : '';
    return {
      label: `#${first + i + 1}${status}`,
      cells: applied.map((one) => (one ? describeCommand(one) : null)),
    };
  });
  const store = Array.from(
    { length: Math.min(keys, MAX_SHOWN_KEYS) },
    (_, key): MatrixRow => ({
      label: `Value of k${key}`,
      startsGroup: key === 0,
      cells: replicas.map((agent) => {
        const value = registers[agent * keys + key];
        const isBehind = replicas.some(
          (other) => lastIndex[other] > lastIndex[agent] && registers[other * keys + key] !== value,
        );
        return {
          style: { label: '', colour: hueOf(key) },
          value,
          mark: isBehind ? 'Out of date' : undefined,
        };
      }),
    }),
  );
  return [
    {
      kind: 'matrix',
      label: 'Key-value store',
      caption: 'each replica applies the same writes and reads in the same order',
      rowTitle: 'Command',
      columns: replicas.map((agent) => `Agent ${agent}${host.alive[agent] ? '' : ', down'}`),
      rows: [...commands, ...store],
    },
  ];
}
