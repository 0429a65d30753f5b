/** The slide is right, but captions that were written for the earlier result may not be. So this is a notice. */
export const CORRECTION_NOTICE = 'Check that your captions match the steps and their numbers'
