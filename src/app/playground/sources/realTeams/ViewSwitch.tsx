import type { ReactNode } from 'react';
import { offersStudies, STUDIES_LINK } from '../../../../document/links/exampleLink.ts';
import { hasStage } from '../../../../document/presentation.ts';
import { useController, usePlayground } from '../../context.ts';
import { useSource } from '../../source.ts';
import './realTeams.css';

export const StudiesLink = (): ReactNode => (
  <a className="link studies-link" href={`#${STUDIES_LINK}`}>
    What real teams did
  </a>
);

/** Changes between Measured and Simulation, and keeps the settings. A document with only the second links to the first. */
export function ViewSwitch(): ReactNode {
  const controller = useController();
  const catalog = usePlayground('catalog');
  const document = usePlayground('document');
  const isMeasured = useSource().measured !== undefined;
  if (!offersStudies(document) || !hasStage(catalog, document.scenario)) return <StudiesLink />;
  return (
    <div className="segments studies-switch" role="group" aria-label="Source of the answer">
      <button
        type="button"
        aria-pressed={isMeasured}
        onClick={() => controller.setView({ studies: true, main: 'compare', compared: 'stage' })}
      >
        Measured
      </button>
      <button
        type="button"
        aria-pressed={!isMeasured}
        onClick={() => controller.setView({ studies: undefined })}
      >
        Simulation
      </button>
    </div>
  );
}
