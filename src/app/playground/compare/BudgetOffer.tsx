import type { ReactNode } from 'react';
import { optionOf } from '../../../document/options.ts';
import { findParameter } from '../../../document/parameters.ts';
import { controlsOf } from '../../../document/presentation.ts';
import { showError } from '../../common/store/errors.ts';
import { formatNumber } from '../../../engine/contract/format.ts';
import { useController, usePlayground } from '../context.ts';
import type { ShownRanking } from './useRanking.ts';

/** In thousands of tokens. */
const BUDGET = 'architecture.budget';
const TOKENS = 'environment.tokens';
const ROUND_NUMBERS = [1, 1.2, 1.5, 2, 3, 5, 8, 10];

function roundUp(value: number): number {
  const power = 10 ** Math.floor(Math.log10(value));
  return Math.ceil(power * (ROUND_NUMBERS.find((step) => step * power >= value) ?? 10));
}

/** Gives all teams one token budget, a little above what the current one spends, and shows it as a slider. */
export function BudgetOffer({ setup, ranking }: ShownRanking): ReactNode {
  const controller = useController();
  const catalog = usePlayground('catalog');
  const document = usePlayground('document');
  const { scenario } = document;
  const { path } = setup.choice;
  const controls = controlsOf(catalog, document);
  const spent = ranking?.rows[optionOf(catalog, scenario, path) ?? '']?.price;
  const hasBudget = path === 'architecture' && findParameter(catalog, scenario, BUDGET) !== undefined;
  if (!spent || !hasBudget || ranking.price?.metric !== TOKENS || controls.includes(BUDGET)) return null;
  const budget = roundUp(spent / 1000);
  const view = { controls: [...controls, BUDGET] };
  return (
    <button
      type="button"
      className="link"
      onClick={() => controller.restart({ [BUDGET]: budget }, { view }).catch(showError)}
    >
      Limit all to {formatNumber(budget)}k tokens
    </button>
  );
}
