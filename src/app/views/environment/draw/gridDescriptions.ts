/** A grid scene in words, for tooltips, screen readers and the table. */
import type { GridScene } from '../../../../engine/contract/scene.ts';
import { capitalize, formatCount, formatNumber } from '../../../common/format.ts';

/** The greedy action of a cell in words, such as "up left". Empty if it has none. */
export function actionName({ moves, policy }: GridScene, cell: number): string {
  const move = moves?.[policy?.[cell] ?? -1];
  if (!move) return '';
  const [dx, dy] = move;
  const words = [dy < 0 && 'up', dy > 0 && 'down', dx < 0 && 'left', dx > 0 && 'right'];
  return words.filter(Boolean).join(' ') || 'stay';
}

export function describeCell(scene: GridScene, cell: number): string[] {
  const place = `row ${Math.floor(cell / scene.width) + 1}, column ${(cell % scene.width) + 1}`;
  const value = scene.values?.[cell] ?? Number.NaN;
  const action = actionName(scene, cell);
  return [
    `${capitalize(scene.cellKinds[scene.cells[cell]])}, ${place}`,
    Number.isNaN(value) ? '' : `Value: ${formatNumber(value)}`,
    action && `Greedy action: ${action}`,
    ...new Set(scene.marks?.filter((mark) => mark.cell === cell).map(({ style }) => style.label)),
    scene.counts?.values[cell] ? `${scene.counts.label}: ${scene.counts.values[cell]}` : '',
  ].filter(Boolean);
}

export function describeGrid(scene: GridScene, occupiedCells: number): string {
  const { width, height, titles = [], steps, policy, routes = [], warning } = scene;
  const headings = [...titles.map(({ text }) => text), steps?.title, scene.valueCaption];
  const sentences = headings.filter(Boolean).map((heading) => `${heading}.`);
  sentences.push(`${width} by ${height} cells, ${occupiedCells} occupied.`);
  if (policy) sentences.push(`${policy.filter((action) => action >= 0).length} have a greedy action.`);
  if (routes.length > 0)
    sentences.push(`The first learned route has ${formatCount(routes[0].length - 1, 'step')}.`);
  if (warning) sentences.push(warning);
  return sentences.join(' ').trim();
}
