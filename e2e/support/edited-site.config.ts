/** Builds the site as a teacher would after changing one word in the first lesson. */

import { mergeConfig, type Plugin } from 'vite';
import site from '../../vite.config.ts';

const editLesson: Plugin = {
  name: 'edit-lesson',
  transform: {
    filter: { id: /\/what-is-etcd\.play\?raw$/ },
    handler: (code) => code.replace('see: ', 'see: Revised: '),
  },
};

export default mergeConfig(site, { plugins: [editLesson], build: { reportCompressedSize: false } });
