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

/** Another process reads the lessons for the search index, so it does not see that edit. */
const editIndex: Plugin = {
  name: 'edit-index',
  transform: {
    filter: { id: /virtual:search$/ },
    handler: (code) => code.replace('"title":{"en":"', '$&Revised: '),
  },
};

export default mergeConfig(site, {
  plugins: [editLesson, editIndex],
  build: { reportCompressedSize: false },
});
