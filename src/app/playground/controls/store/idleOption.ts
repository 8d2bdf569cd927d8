import { finderOf } from '../../../../engine/contract/description.ts';
import type { Param } from '../../../../engine/contract/params.ts';
import type { Scenario } from '../../../../engine/contract/scenario.ts';
import type { Catalog } from '../../../../findings/document/parameters.ts';

/** The option of a menu that this scenario cannot use: learners share observations only where there are sightings. */
export function findIdleOption(
  catalog: Catalog,
  { environment }: Scenario,
  path: string,
): string | undefined {
  if (path !== 'learner.shares') return undefined;
  return finderOf(catalog)('environment', environment.id)?.hooks?.includes('sighting')
    ? undefined
    : 'sensation';
}

export const withoutOption = (param: Param, option?: string): Param =>
  param.kind === 'choice'
    ? { ...param, options: param.options.filter(({ value }) => value !== option) }
    : param;
