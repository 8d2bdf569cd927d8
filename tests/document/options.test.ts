import { expect, it } from 'vitest';
import { withOption } from '../../src/document/options.ts';
import { catalog, findExample } from '../app/playground/tweaks.ts';

it('lists all teams beside a lone agent at one size, also outside an example', () => {
  const { scenario } = findExample('storm').document;
  const alone = withOption(catalog, scenario, 'architecture', 'single');
  const teams = ['independent', 'centralized', 'decentralized', 'hybrid', 'chain', 'hierarchy'];
  const sizes = teams.map((id) => withOption(catalog, alone, 'architecture', id).agents);
  expect([alone.agents, ...new Set(sizes)]).toEqual([1, 4]);
});
