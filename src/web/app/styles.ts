/** Base styles for all pages. Lazily loaded modules import their own. */

import '#web/shared/styles/tokens.css';
import '#web/shared/styles/base.css';
import '#web/shared/styles/buttons.css';
import '#web/shared/styles/containers.css';
import '#web/shared/styles/layout.css';
import '#web/shared/styles/header.css';
import '#web/shared/styles/cluster-card.css';
import '#web/shared/styles/parts.css';
import '#web/shared/styles/drawing.css';
import '#web/shared/styles/controls.css';
import '#web/features/cluster/cluster-view.css';
import '#web/features/cluster/drawing/flight/flight.css';
import '#web/shared/styles/terminal.css';
import '#web/shared/styles/presentation-mode.css';
import '#web/shared/styles/forced-colors.css';
import '#web/shared/styles/print.css';
import { loadFonts } from '#web/shared/styles/font-files.ts';

// Chromium rebuilds a stylesheet's `@font-face` fonts whenever one of its media queries changes.
// Preloading would delay the simulator's download, and the first layout would find them late.
void loadFonts(document.fonts).then(() =>
  // Chromium positions the text of a select for the fallback font until its style changes.
  document.documentElement.style.setProperty('--fonts-loaded', '1'),
);
