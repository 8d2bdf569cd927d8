/**
 * Controls that choose, add and remove a scenario's modules. A family is a kind of module, such as protocol. A
 * scenario has a list of faults and of mitigations, and at most one module of any other family.
 */
import { X } from 'lucide-react';
import { type ReactNode, use, useEffect, useRef, useState } from 'react';
import { type FamilyDescription, findDescription, finderOf } from '../../../engine/contract/description.ts';
import { PROGRAM_ID } from '../../../engine/contract/program.ts';
import type { Scenario } from '../../../engine/contract/scenario.ts';
import { chooseModule, removeModule, showModule } from '../store/choosing.ts';
import { showError } from '../../common/store/errors.ts';
import { groupModules, listingOf } from '../store/moduleMenu.ts';
import {
  type Catalog,
  type Family,
  isListFamily,
  type ScenarioModule,
  unavailableReason,
} from '../store/parameters.ts';
import { Tooltip } from '../../common/Tooltip.tsx';
import { EditableContext, useController, usePlayground } from '../context.ts';
import './moduleOptions.css';

const addLabels = { faults: 'Add fault', remedies: 'Add mitigation' };

/**
 * The family whose picker was last used. Choosing a module can open its demo scenario, which closes All parameters
 * and so removes that picker. The family's picker among the main controls then takes the keyboard focus.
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
}

/** A family's modules by topic, each with a line that describes it or says why it cannot be chosen. */
function ModuleOptions({ catalog, section, scenario, current }: ModuleOptionsProps): ReactNode {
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

interface PickerProps {
  section: FamilyDescription;
  scenario: Scenario;
}

/** Chooses a family's module, or adds a fault or mitigation. */
export function ModulePicker({ section, scenario }: PickerProps): ReactNode {
  const { family, label } = section;
  const controller = useController();
  const catalog = usePlayground('catalog');
  // `showModule` can open the module's demo. A lesson or an embed keeps the rest of its author's scenario.
  const apply = use(EditableContext) ? showModule : chooseModule;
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
    await apply(controller, family, id).catch(showError);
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
      <ModuleOptions {...{ catalog, section, scenario }} current={pending ?? current} />
    </select>
  );
}

interface ListedModuleProps {
  module: ScenarioModule;
  children: ReactNode;
}

export function RemoveModule({
  module,
  className,
  children,
}: ListedModuleProps & { className: string }): ReactNode {
  const controller = useController();
  return (
    <button
      type="button"
      className={className}
      aria-label={`Remove ${module.description.label}`}
      onClick={() => removeModule(controller, module).catch(showError)}
    >
      {children}
    </button>
  );
}

/** A fault or mitigation above its controls. */
export function ListedModule({ module, children }: ListedModuleProps): ReactNode {
  const { label, summary } = module.description;
  return (
    <div className="playground-group playground-listed" role="group" aria-label={`${label} settings`}>
      <div className="playground-row">
        <Tooltip className="playground-label" text={summary}>
          {label}
        </Tooltip>
        <RemoveModule module={module} className="icon-button">
          <X />
        </RemoveModule>
      </div>
      {children}
    </div>
  );
}
