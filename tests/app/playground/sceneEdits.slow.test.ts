import { describe, expect, it } from 'vitest';
import { encodeLink } from '../../../src/document/links/link.ts';
import type { Scenario } from '../../../src/engine/contract/scenario.ts';
import type { GridScene, MatrixScene } from '../../../src/engine/contract/scene.ts';
import type { LiveCommand } from '../../../src/engine/contract/session.ts';
import { describe as describeCatalog } from '../../../src/engine/describe.ts';
import { metricValues } from '../../../src/engine/kernel/outcome.ts';
import { games } from '../../../src/engine/math/matrixGames.ts';
import { openWorld } from '../../../src/engine/open.ts';
import { examples } from '../../../src/content/examples/index.ts';
import { followCommands } from '../../../src/document/linkedRuns.ts';
import { withLiveValues } from '../../../src/document/parameters.ts';
import {
  kindAt,
  moveCell,
  paintCells,
  setField,
  traceCells,
} from '../../../src/app/playground/editors/scene/store/sceneEdits.ts';
import { murmuration } from '../../helpers/command.ts';
import { drive } from '../session/helpers.ts';

const catalog = describeCatalog();
const findDocument = (id: string) => examples.filter((example) => example.id === id)[0].document;
const maze = findDocument('q-learning').scenario;
const [START, GOAL] = [18, 8];

function edit(scenario: Scenario, seconds: number) {
  const run = drive(scenario);
  run.seek(seconds);
  const scenes = () => run.data.scenesAt(run.session.world.now);
  const grid = (): GridScene => scenes().filter((scene) => scene.kind === 'grid')[0];
  const matrix = (): MatrixScene => scenes().filter((scene) => scene.kind === 'matrix')[0];
  const send = (commands: readonly LiveCommand[]): void => {
    for (const command of commands) run.command(command);
  };
  const type = (row: number, column: number, field: number, text: string): void => {
    const { fields = [] } = matrix().rows[row].cells[column] ?? {};
    send(setField(catalog, withLiveValues(scenario, run.data.commands), matrix(), fields[field], text));
  };
  const texts = () => matrix().rows.map(({ cells }) => cells.map((cell) => cell?.text ?? cell?.value));
  return { ...run, grid, matrix, send, type, texts };
}

async function expectSameInCli({ session, seek, data }: ReturnType<typeof edit>, scenario: Scenario) {
  const seconds = session.world.now + 50;
  seek(seconds);
  const link = encodeLink({ scenario, commands: data.commands, pinned: [], view: {} });
  const { out } = await murmuration('run', link, '--seconds', String(seconds), '--json');
  const reward = metricValues(session.world)['learner.meanReward'];
  const unedited = openWorld(scenario);
  unedited.advance(seconds);
  expect(reward).not.toBe(metricValues(unedited)['learner.meanReward']);
  expect(out).toContain(String(reward));
}

describe('painting a grid', () => {
  it('fills the gaps of a fast drag, so that a wall has no holes', () => {
    const board = edit(maze, 0).grid();
    expect(traceCells(board, 0, 27)).toEqual([9, 18, 27]);
    expect(traceCells(board, 20, 0)).toEqual([19, 10, 9, 0]);
  });

  it('sends a stroke as one command that spares the start', () => {
    const { grid, send } = edit(maze, 0);
    const { commands } = paintCells(grid(), [9, START, 27, 9], 'cliff');
    expect(commands).toEqual([{ do: 'place', cells: [9, 27], value: 'cliff' }]);
    send(commands);
    expect([9, START, 27].map((cell) => kindAt(grid(), cell))).toEqual(['cliff', 'start', 'cliff']);
  });

  it('refuses to remove the start or the last goal', () => {
    const board = edit(maze, 0).grid();
    expect(paintCells(board, [GOAL], 'floor')).toEqual({
      commands: [],
      message: 'The map needs its goal. Drag it elsewhere first.',
    });
    expect(moveCell(board, GOAL, START).commands).toEqual([]);
  });

  it('refuses to move a goal onto another goal', () => {
    const { grid, send } = edit(maze, 0);
    send(paintCells(grid(), [0], 'goal').commands);
    expect([0, GOAL].map((cell) => kindAt(grid(), cell))).toEqual(['goal', 'goal']);
    expect(moveCell(grid(), GOAL, 0)).toEqual({
      commands: [],
      message: 'There is another goal at row 1, column 1.',
    });
  });

  it('keeps what was learned, and the agent adapts to a new start and goal', () => {
    const { grid, send, seek } = edit(maze, 600);
    const { values, routes } = grid();
    expect(routes?.[0]).toHaveLength(15);
    send(moveCell(grid(), GOAL, 53).commands);
    send(moveCell(grid(), START, 45).commands);
    expect(grid().values?.subarray(27, 36)).toEqual(values?.subarray(27, 36));
    expect([GOAL, START].map((cell) => kindAt(grid(), cell))).toEqual(['floor', 'floor']);
    seek(1200);
    expect(grid().routes).toEqual([[45, 46, 47, 48, 49, 50, 51, 52, 53]]);
  });

  it('warns for as long as the goal cannot be reached', () => {
    const { grid, send, session } = edit(maze, 10);
    send(paintCells(grid(), [17], 'wall').commands);
    expect(grid().warning).toMatch(/No route leads from the start to a goal/);
    expect(session.world.notes.at(-1)).toMatchObject({ tone: 'bad', text: grid().warning });
    send(paintCells(grid(), [7], 'floor').commands);
    expect(grid().warning).toBeUndefined();
  });

  it('reproduces from the link in the CLI', async () => {
    const run = edit(maze, 100);
    run.send(paintCells(run.grid(), [28, 37], 'cliff').commands);
    run.send(moveCell(run.grid(), GOAL, 0).commands);
    await expectSameInCli(run, maze);
  });
});

describe('editing a payoff matrix', () => {
  const game = (environment: object): Scenario => ({
    ...maze,
    agents: 4,
    environment: { id: 'matrix-game', ...environment },
  });

  it.each(Object.entries(games))('starts from %s and keeps its symmetry and names', (id, { payoffs }) => {
    const { matrix, type, texts } = edit(game({ game: id }), 1);
    const { columns } = matrix();
    const expected = texts();
    type(0, 1, 0, '42');
    const edited = { common: '42', opposite: '42, −42', symmetric: `42, ${payoffs.column[0][1]}` };
    expected[0][1] = edited[payoffs.symmetry];
    if (payoffs.symmetry === 'symmetric') expected[1][0] = `${payoffs.row[1][0]}, 42`;
    expect(texts()).toEqual(expected);
    expect(matrix().columns).toEqual(columns);
  });

  it('changes one payoff alone in an asymmetric game', () => {
    const { type, texts } = edit(game({ game: 'own', column: 'separate' }), 1);
    type(0, 1, 1, '−2.5');
    expect(texts()).toEqual([
      ['3, 3', '0, −2.5'],
      ['5, 0', '1, 1'],
    ]);
  });

  it('changes the two-step game, even if a table has one entry', () => {
    const { type, texts } = edit(
      { ...maze, agents: 2, environment: { id: 'two-step-game', safe: [[7]] } },
      1,
    );
    type(0, 1, 0, '9');
    expect(texts()).toEqual([
      [7, 9, 7, 7],
      [0, 1, 1, 8],
    ]);
  });

  it.each(['', 'many', '1e9'])('refuses "%s" and changes nothing', (text) => {
    const { type, data } = edit(game({ game: 'stag-hunt' }), 1);
    expect(() => type(0, 0, 0, text)).toThrow(`Row player: "${text}"; expected a number from`);
    expect(data.commands).toEqual([]);
  });

  it('reaches a linked run', () => {
    const document = findDocument('prisoners-dilemma');
    const { type, data } = edit(document.scenario, 0.5);
    type(1, 0, 0, '4');
    expect(data.commands.length).toBeGreaterThan(0);
    expect(followCommands(catalog, document, data.commands)[0].commands).toEqual(data.commands);
  });

  it('reproduces from the link in the CLI', async () => {
    const scenario = game({ game: 'stag-hunt' });
    const run = edit(scenario, 5);
    run.type(0, 0, 0, '9');
    await expectSameInCli(run, scenario);
  });
});
