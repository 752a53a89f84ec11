/** English messages about lessons that are needed outside of the player. */

export const englishLesson = {
  opening: 'Opening the lesson…',
  link: 'Link to this step',
  linkExplained: 'The link opens the lesson at the current step.',
  linkQr: 'QR code for this lesson',
  paper: 'Print lesson plan',
};
