import type { ReactNode } from 'react';
import { type FamilyDescription, finderOf } from '../../../engine/contract/description.ts';
import type { Scenario } from '../../../engine/contract/scenario.ts';
import { groupModules, listingOf } from '../store/moduleMenu.ts';
import { type Catalog, unavailableReason } from '../store/parameters.ts';
import './moduleOptions.css';

/** Where the browser cannot style a menu's entries, a description follows the name on the same line. */
const CAN_STYLE_OPTIONS = CSS.supports('appearance', 'base-select');

const optionalFamilies = new Set(['architecture', 'learner', 'population']);

interface ModuleOptionsProps {
  catalog: Catalog;
  section: FamilyDescription;
  scenario: Scenario;
  /** The id of the module that the closed menu shows. */
  current: string;
}

/** A family's modules by topic, each with a line that describes it or says why it cannot be chosen. */
export function ModuleOptions({ catalog, section, scenario, current }: ModuleOptionsProps): ReactNode {
  function option(id: string, label: string, tagline?: string): ReactNode {
    const reason = id === current ? null : unavailableReason(finderOf(catalog), scenario, section.family, id);
    const note = reason ?? tagline;
    return (
      <option key={id} value={id} data-note={note} disabled={reason !== null}>
        {CAN_STYLE_OPTIONS || id === current || !note ? label : `${label} – ${note}`}
      </option>
    );
  }
  const groups = groupModules(catalog, section, scenario).map(({ label, modules }) => {
    const options = modules.map((module) => option(module.id, module.label, listingOf(module).tagline));
    return label ? (
      <optgroup key={label} label={label}>
        {options}
      </optgroup>
    ) : (
      options
    );
  });
  return [optionalFamilies.has(section.family) && option('', 'None'), ...groups.flat()];
}
