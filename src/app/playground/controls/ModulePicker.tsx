import { type ReactNode, useEffect, useRef, useState } from 'react';
import {
  type FamilyDescription,
  findDescription,
  finderOf,
  type PartDescription,
} from '../../../engine/contract/description.ts';
import { PROGRAM_ID } from '../../../engine/contract/program.ts';
import type { Scenario } from '../../../engine/contract/scenario.ts';
import { fitsSystem } from '../../../document/fit.ts';
import { whyProtocolIsFutile } from '../../../worker/playground/noEffect.ts';
import { chooseModule, chooseOwnModule, combineModule, isBlank, showModule } from './store/choosing.ts';
import { showError } from '../../common/store/errors.ts';
import { groupModules, separateReplacing, taglineOf } from './store/moduleMenu.ts';
import { unavailableReason } from '../../../document/availability.ts';
import { type Catalog, type Family, isListFamily } from '../../../document/parameters.ts';
import { useController, usePlayground } from '../context.ts';
import { describeDisabled, describeFirstChoice, describeReplaced } from './store/consequences.ts';
import { useAllows } from '../host.ts';
import './moduleOptions.css';

const addLabels = { faults: 'Add fault', remedies: 'Add mitigation' };

/**
 * The family whose picker was last used. Choosing a module can open its demo scenario, which rebuilds the controls
 * and so removes that picker. The family's new picker then takes the keyboard focus.
 */
let lastChosen: Family | null = null;

/** Where the browser cannot style a menu's entries, a description follows the name on the same line. */
const CAN_STYLE_OPTIONS = CSS.supports('appearance', 'base-select');

const optionalFamilies = new Set(['architecture', 'learner', 'population']);

interface ModuleOptionsProps {
  catalog: Catalog;
  section: FamilyDescription;
  scenario: Scenario;
  /** The id of the module that the closed menu shows. */
  current: string;
  /** The user has a system, which a choice either joins or replaces. */
  hasSystem: boolean;
  /** Nothing has been chosen in a new scenario, so a module brings its demo. */
  isFirstChoice: boolean;
}

/** A family's modules by topic, each with a line that describes it or says why it cannot be chosen. */
function ModuleOptions(props: ModuleOptionsProps): ReactNode {
  const { catalog, section, scenario, current, hasSystem, isFirstChoice } = props;
  const find = finderOf(catalog);
  const { state } = useController();
  const isEditor = useAllows('document');
  function whyDisabled(id: string): string | null {
    const futile = hasSystem && section.family === 'protocol' && whyProtocolIsFutile(find, scenario, id);
    return futile ? `no effect: ${futile}` : unavailableReason(find, scenario, section.family, id);
  }
  function option(id: string, label: string, tagline?: string): ReactNode {
    const reason = id === current ? null : whyDisabled(id);
    const note = reason ?? tagline;
    return (
      <option key={id} value={id} data-note={note} disabled={reason !== null}>
        {CAN_STYLE_OPTIONS || id === current || !note ? label : `${label} – ${note}`}
      </option>
    );
  }
  function describeEffect({ id }: PartDescription): string {
    const { family } = section;
    if (!isEditor || isListFamily(family)) return '';
    if (isFirstChoice) return describeFirstChoice(catalog, scenario, family, id);
    if (id === current) return '';
    if (!fitsSystem(find, scenario, family, id)) return describeReplaced(state, family, id);
    return hasSystem ? describeDisabled(catalog, scenario, family, id) : '';
  }
  const listGroups = hasSystem ? separateReplacing : groupModules;
  const groups = listGroups(catalog, section, scenario).map(({ label, modules, replacesSystem }) => {
    const options = modules.map((module) =>
      option(module.id, module.label, [describeEffect(module), taglineOf(module)].filter(Boolean).join(' ')),
    );
    return label ? (
      <optgroup key={`${label} ${replacesSystem}`} label={label}>
        {options}
      </optgroup>
    ) : (
      options
    );
  });
  return [optionalFamilies.has(section.family) && option('', 'None'), ...groups.flat()];
}

interface PickerProps {
  section: FamilyDescription;
  scenario: Scenario;
  /** A module that fits changes nothing else, instead of opening its demo. */
  combines?: boolean;
  /** The position of the run whose `scenario` it is. Default: 0, the current run. */
  run?: number;
}

/** Chooses a family's module, or adds a fault or mitigation. */
export function ModulePicker({ section, scenario, combines = false, run = 0 }: PickerProps): ReactNode {
  const { family, label } = section;
  const controller = useController();
  const catalog = usePlayground('catalog');
  // The editor can open the module's demo. A lesson or an embed keeps the rest of its author's scenario.
  const applyInEditor = combines ? combineModule : showModule;
  const apply = useAllows('document') ? applyInEditor : chooseModule;
  // The id that was chosen, until its module has loaded.
  const [pending, setPending] = useState<string | null>(null);
  const isList = isListFamily(family);
  const current = isList ? '' : (scenario[family]?.id ?? '');
  const choice = isList ? undefined : scenario[family];
  // The user's own program is offered only while it is the chosen module.
  const program = choice?.id === PROGRAM_ID && findDescription(section, choice);
  const picker = useRef<HTMLSelectElement>(null);
  useEffect(() => {
    if (lastChosen !== family) return;
    lastChosen = null;
    if (document.activeElement === document.body) picker.current?.focus({ preventScroll: true });
  }, [family]);
  async function choose(id: string): Promise<void> {
    if (isList && id === '') return;
    lastChosen = family;
    setPending(id);
    const applied = run > 0 ? chooseOwnModule(controller, run, family, id) : apply(controller, family, id);
    await applied.catch(showError);
    setPending((latest) => (latest === id ? null : latest));
  }
  return (
    <select
      ref={picker}
      className="select module-picker"
      aria-label={isList ? addLabels[family] : label}
      title={choice && findDescription(section, choice)?.summary}
      value={pending ?? current}
      onChange={(event) => choose(event.target.value)}
    >
      {isList && <option value="">{addLabels[family]}</option>}
      {program && <option value={PROGRAM_ID}>{program.label}</option>}
      <ModuleOptions
        {...{ catalog, section, scenario }}
        current={pending ?? current}
        hasSystem={combines && !isBlank(controller.state)}
        isFirstChoice={combines && isBlank(controller.state)}
      />
    </select>
  );
}
