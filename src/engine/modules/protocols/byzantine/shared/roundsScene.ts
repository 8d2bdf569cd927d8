import { HONEST, type Host } from '../../../../contract/host.ts';
import type { MatrixCell, MatrixScene, SceneStyle } from '../../../../contract/scene.ts';
import { agentRows, latestIndices } from '../../shared/agentRows.ts';
import { type Decisions, type RoundEnd, SHOWN_ROUNDS } from './binaryAgreement.ts';

const HUES = ['ochre', 'blue'] as const;

/** The colours are those of the agents in the network view. Only a decision has the full colour. */
export const bitStyle = (bit: number): SceneStyle => ({
  label: `Value ${bit}`,
  colour: HUES[bit],
  pale: true,
});

function describeEnd({ how, value }: RoundEnd): MatrixCell {
  if (how === 'decide')
    return { style: { label: `Decided ${value}`, colour: HUES[value] }, text: `Decide ${value}` };
  const style = bitStyle(value);
  return how === 'coin'
    ? { style, text: `Coin ${value}`, mark: 'Coin flip' }
    : { style, text: `Adopt ${value}` };
}

/** Each agent's input, and how it came by its value in each of the latest rounds. */
export function roundsScene({ inputs, roundEnds }: Decisions, host: Host): MatrixScene {
  const last = Math.max(...roundEnds.map((ends) => ends.at(-1)?.round ?? 0));
  const rounds = latestIndices(last, SHOWN_ROUNDS).map((index) => index + 1);
  const rows = agentRows(host, (agent) => ({
    cells: [
      { style: bitStyle(inputs[agent]), text: String(inputs[agent]) },
      ...rounds.map((round) => {
        const end = roundEnds[agent].find((one) => one.round === round);
        return end ? describeEnd(end) : null;
      }),
    ],
    note: host.byzantine[agent] === HONEST ? undefined : 'Byzantine',
  }));
  return {
    kind: 'matrix',
    label: 'Value after each round',
    caption: 'an inconclusive vote is left to a coin',
    main: true,
    columns: ['Input', ...rounds.map((round) => `Round ${round}`)],
    rows,
  };
}
