import { analystCases } from './analysts.ts';
import { fraudCases } from './fraudReview.ts';
import { jobShopCases } from './jobShop.ts';
import { moderationCases } from './moderation.ts';
import { triageCases } from './triage.ts';
import type { Experiment } from '../../types.ts';

/** Checks each industry environment against published or closed-form results. */
export const domainCases: readonly Experiment[] = [
  ...jobShopCases,
  ...triageCases,
  ...analystCases,
  ...fraudCases,
  ...moderationCases,
];
